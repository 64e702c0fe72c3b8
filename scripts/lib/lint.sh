# shellcheck shell=bash
# The checks that scripts/test runs in the background. To be sourced after phases.sh.

lint_log=.usher/lint.log
proto_log=.usher/protos.log
linters="" proto_check=""

# Usage: start_linters TIER
start_linters() {
  lint "$1" &>"$lint_log" &
  linters=$!
}

# It needs the protos that the build has unpacked.
start_proto_check() {
  scripts/check-proto &>"$proto_log" &
  proto_check=$!
}

await_linters() {
  wait "$linters" || fail "format or lint" "$(grep -v '\[INFO\]' "$lint_log" | tail -n 60)"
  [[ -z "$proto_check" ]] || wait "$proto_check" || fail "the check of the protos" "$(tail -n 30 "$proto_log")"
  count_python_tests
}

# The quick run leaves out the tests of the session helper, and the format of files that are as they are upstream.
# What has no timeouts runs at the lowest priority, and so in the gaps that the build leaves.
lint() {
  local status=0 shell_files base python_check=(scripts/check-python) format_check=(spotless:check)
  if [[ "$1" == quick ]]; then
    python_check=(nice scripts/check-python --lint)
    ! base="$(git merge-base HEAD '@{upstream}' 2>/dev/null)" || format_check+=("-DratchetFrom=$base")
  fi
  [[ "$ASSUME_YES" == false ]] || python_check+=(--yes)
  "${python_check[@]}" || status=1
  mapfile -t shell_files < <(grep -rlE --exclude-dir={node_modules,target,docs,java,resources} \
    '^#!.*sh$|^# shellcheck shell=' scripts .ci broker-node integration-tests)
  nice -n 19 shellcheck --external-sources "${shell_files[@]}" || status=1
  nice -n 19 scripts/check-js || status=1
  nice -n 19 mvn --batch-mode --no-transfer-progress --fail-at-end "${format_check[@]}" || status=1
  return "$status"
}

# Adds the results of Python's unittest to the counts.
count_python_tests() {
  local passed skipped
  read -r passed skipped < <(awk '
    function count(name) { return match($0, "[( ]" name "=[0-9]+") ? substr($0, RSTART + length(name) + 2) + 0 : 0 }
    /^Ran [0-9]+ tests? in / { run = $2 }
    /^(OK|FAILED)( \(|$)/ { failed = count("failures") + count("errors"); skipped = count("skipped") }
    END { printf "%d %d\n", run - failed - skipped, skipped }
  ' "$lint_log")
  more_passed=$((more_passed + passed))
  ((skipped == 0)) || fail "a Python test was skipped" "See $lint_log"
}
