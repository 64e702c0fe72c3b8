# shellcheck shell=bash
# The Maven runs of scripts/test. To be sourced after setup.sh, with the root as the current folder.
# In one Maven build each module would wait for the tests of those that it depends on. So the modules are compiled once
# and installed into the local Maven repository, and the tests run from there.

log=.usher/test.log
# Set by the caller: the JUnit tags to leave out, and the user's options.
excluded_tags=""
maven_options=()

# Appends to $log, and fails if Maven or a test does. Every module is tested even if the tests of an earlier one fail.
maven() {
  mvn --batch-mode --no-transfer-progress --fail-at-end -Dmaven.test.failure.ignore=true \
    "-Dtest.excluded.groups=$excluded_tags" "$@" "${maven_options[@]}" 2>&1 | copy_to_log
}

# Line by line, because two runs may write at once.
copy_to_log() {
  local line status=0
  while IFS= read -r line; do
    say "$line"
    say "$line" >&3
    [[ "$line" != "[ERROR]"* ]] || status=1
  done 3>>"$log"
  return "$status"
}

# Two modules at a time, because javac uses one core.
build() {
  maven --threads 2 "$@" install -DskipTests -DskipITs
}

# Runs Surefire goals on two groups of modules at a time.
unit_tests() {
  unit_tests_then true "$@"
}

# The same, and then a command in the place of the group that ends first. Usage: unit_tests_then COMMAND GOAL...
unit_tests_then() {
  local status=0 longer_group group=broker-node/server,broker-node/gateway,broker-node/common
  maven --projects "!${group//,/,!}" "${@:2}" &
  longer_group=$!
  maven --projects "$group" "${@:2}" || status=1
  "$1" || status=1
  wait "$longer_group" || status=1
  return "$status"
}

# Runs an execution of Failsafe in the root pom, or default-cli. Usage: integration_tests EXECUTION [OPTION...]
integration_tests() {
  # Agents and gateways run too briefly for the optimizing compiler to pay off.
  USHER_JAVA_OPTS="${USHER_JAVA_OPTS--XX:TieredStopAtLevel=1}" \
    maven --projects integration-tests "failsafe:integration-test@$1" failsafe:verify "${@:2}"
}

# Makes later test brokers start faster. Commands and installed packages keep the archive that users have.
archive_broker_classes() {
  local archive="$PWD/integration-tests/target/broker.jsa"
  maven_options+=("-Dusher.archive=$archive")
  integration-tests/src/test/archive-test-classes "$PWD/broker-node/target/usher" \
    "$PWD/integration-tests/target/tools/lib/usher-tools.jar" "$PWD/broker-node/target/broker.classlist" "$archive"
}

# Prints the source files that have a test: find_tests CLASS METHOD, where CLASS may be * and METHOD empty.
find_tests() {
  local file pattern='@(Suite|[A-Za-z]*Test(Factory)?)\b|extends FuzzTarget'
  [[ -z "$2" ]] || pattern=" $2\\("
  find proto broker-* integration-tests \( -name target -o -name node_modules \) -prune -o \
    -path "*/src/test/java/*/${1//.//}.java" -regextype posix-extended -regex '.*(Test|IT|Stories|Benchmark)\.java' \
    -print | while read -r file; do
    ! grep -qE "$pattern" "$file" || say "$file"
  done
}

# Runs the tests of one source file; a benchmark with the JVM options of production.
# Usage: one_test FILE METHOD [OPTION...]
one_test() {
  local selection="${1#*/src/test/java/}"
  selection="${selection%.java}${2:+#$2}"
  if [[ "$1" == *Benchmark.java ]]; then
    USHER_JAVA_OPTS="${USHER_JAVA_OPTS:-}" integration_tests default-cli "-Dit.test=$selection" "${@:3}"
  elif [[ "$1" != *Test.java ]]; then
    integration_tests default-cli "-Dit.test=$selection" "${@:3}"
  elif grep -qF '@Tag("native-sockets")' "$1"; then
    maven --projects "${1%%/src/*}" -Pnative-sockets surefire:test@native-sockets "-Dtest=$selection" "${@:3}"
  else
    maven --projects "${1%%/src/*}" surefire:test "-Dtest=$selection" "${@:3}"
  fi
}
