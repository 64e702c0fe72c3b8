# shellcheck shell=bash
# The fuzzing of scripts/test. To be sourced after phases.sh. Each target has a folder in .usher/fuzz with its log,
# the inputs that made it fail, and its corpus, from which the next run continues.

# Prints the source files of the targets: fuzz_targets [CLASS]
fuzz_targets() {
  find broker-node/*/src/test/java -name '*FuzzTest.java' -name "${1:-*}.java" | sort
}

# Two at a time, since Jazzer uses one core. Usage: run_fuzzers CLASS...
run_fuzzers() {
  local class
  local -A running
  phase Jazzer maven --non-recursive dependency:copy@fuzzer
  while (($# > 0)); do
    running=()
    for class in "${@:1:2}"; do
      progress "Fuzzing $class"
      timed "fuzz:$class" fuzz "$(fuzz_targets "$class")" "${fuzz_seconds:-180}" &
      running[$class]=$!
      shift
    done
    for class in "${!running[@]}"; do
      if wait "${running[$class]}"; then
        more_passed=$((more_passed + 1))
      else
        fail "fuzzing $class" "$(grep -A 20 '^==' ".usher/fuzz/$class/log" || tail -n 20 ".usher/fuzz/$class/log")
  The log and the input are in .usher/fuzz/$class. Repeat it: scripts/test --fuzz ${fuzz_seconds:-180} --only $class"
      fi
    done
  done
}

# Fails on an exception, on an input that takes 20 seconds, and when the heap is full. Usage: fuzz FILE SECONDS
fuzz() {
  local class="${1#*/src/test/java/}" folder path
  class="${class%.java}"
  folder=".usher/fuzz/${class##*/}"
  path="$PWD/target/fuzzer/*:$PWD/${1%%/src/*}/target/test-classes:$PWD/broker-node/common/target/test-classes"
  mkdir -p "$folder/corpus"
  # Jazzer's check of Unsafe fails on Netty's queues. Without Unsafe, the JVM checks the bounds.
  env --chdir="$folder" timeout --foreground --signal=KILL "$(($2 + 300))" \
    java -XX:+UseSerialGC -Xmx512m -Dio.netty.noUnsafe=true -cp "$path:$PWD/broker-node/target/usher/lib/*" \
    com.code_intelligence.jazzer.Jazzer "--target_class=io.usher.node.testing.FuzzTarget\$Driver" \
    "--target_args=${class//\//.}" '--instrumentation_includes=io.usher.**:org.bouncycastle.asn1.**' \
    '--instrumentation_excludes=io.usher.proto.**' --coverage_report=coverage.txt \
    "-max_total_time=$2" -timeout=20 -max_len=20000 -use_value_profile=1 corpus >"$folder/log" 2>&1 &&
    grep -E 'Seed:|INITED|DONE' "$folder/log"
}
