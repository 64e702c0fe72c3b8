# shellcheck shell=bash
# The Maven runs of scripts/test. To be sourced after setup.sh and budget.sh, with the root as the current folder.
# The build installs the modules into the local Maven repository, so that later runs need only the module they test.

log=.usher/test.log
# Set by the caller: the seed, and the user's options.
maven_options=()

# Prints a line with the time since the start.
progress() {
  printf '%3d:%02d  %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"
}

# Appends to $log, and fails if Maven or a test does. A failed test does not keep other modules from being tested.
maven() {
  mvn --batch-mode --no-transfer-progress --fail-at-end -Dmaven.test.failure.ignore=true -Dtest.excluded.groups=none \
    "$@" "${maven_options[@]}" 2>&1 | tee -a "$log" | show_progress
}

# Names each module that is built, each class of integration tests that ends, and each test that fails.
show_progress() {
  local line status=0
  local module="^\[INFO\] Installing $PWD/(.*)/pom\.xml to "
  local class='Tests run: [1-9].* -- in io\.usher\.it\.([a-z]+\.)?([A-Za-z]+(IT|Stories))$'
  local failure='^\[ERROR\] ([a-z]+\.)+(.*) -- Time elapsed: .*<<<'
  while IFS= read -r line; do
    [[ "$line" != "[ERROR]"* ]] || status=1
    if [[ "$line" =~ $module ]]; then
      progress "  ${BASH_REMATCH[1]}"
    elif [[ "$line" =~ $failure ]]; then
      progress "  FAILED: ${BASH_REMATCH[2]}"
    elif [[ "$line" =~ $class ]]; then
      progress "  ${BASH_REMATCH[2]}"
    fi
  done < <(grep --text --line-buffered -E '^\[(ERROR\]|INFO\] Installing|[A-Z]+\] Tests run)')
  return "$status"
}

# Several modules at a time, because javac uses one core and many tests wait.
build() {
  maven --threads 2 -Dspotless.check.skip -DskipITs '-P!native-sockets' "$@" install
}

# The same as build. Maven tests a module before it builds those that depend on it, and either step alone leaves a core
# idle. So the last two modules are built while the server is tested.
build_overlapping() {
  local status=0 server_tests server_log=.usher/server-tests.log
  build -Dtest.deferred --projects '!broker-node,!integration-tests' "$@" || status=1
  is_built || return
  : >"$server_log"
  log="$server_log" maven --projects broker-node/server "$@" surefire:test &
  server_tests=$!
  # The server's tests have timeouts, and so come first.
  (renice 5 "$BASHPID" >/dev/null; build -Dtest.deferred --projects broker-node,integration-tests "$@") || status=1
  wait "$server_tests" || status=1
  is_built || return
  cat "$server_log" >>"$log"
  maven --projects broker-node "$@" surefire:test || status=1
  return "$status"
}

# Whether the last build reached its end, although tests may have failed.
is_built() {
  [[ "$(grep --text -E '^\[INFO\] BUILD ' "$log" | tail -n 1)" == *SUCCESS ]]
}

# Runs an execution of Failsafe in the root pom, or default-cli. Usage: integration_tests EXECUTION [OPTION...]
integration_tests() {
  # Services run too briefly for the optimizing compiler or a warm-up to pay off. The lab's machines get this, too.
  USHER_JAVA_OPTS="${USHER_JAVA_OPTS--XX:TieredStopAtLevel=1 -Dusher.warm-up=false}" \
    maven --projects integration-tests "failsafe:integration-test@$1" failsafe:verify "${@:2}"
}

# Prints the source files that have a test: find_tests CLASS METHOD, where CLASS may be * and METHOD empty.
find_tests() {
  local file pattern='@(Suite|[A-Za-z]*Test(Factory)?)\b|extends FuzzTarget'
  [[ -z "$2" ]] || pattern=" $2\\("
  test_sources | while read -r file; do
    # shellcheck disable=SC2053 # The class may be a pattern.
    [[ "$file" != */${1//.//}.java ]] || ! grep -qE "$pattern" "$file" || say "$file"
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
