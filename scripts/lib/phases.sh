# shellcheck shell=bash
# Runs the phases of scripts/test, and sums them up. To be sourced after maven-tests.sh.

: "${log:?}" "${plan:?}"
failed=()
# What Maven's reports lack: the lines for the summary, and the counts.
notes=()
more_passed=0 more_failed=0 more_skipped=0
summary_options=()

start_run() {
  mkdir -p .usher
  : >"$log"
  : >"$plan"
  : >.usher/times
  report_folders | xargs --no-run-if-empty -d '\n' rm -rf
}

report_folders() {
  compgen -G '*/target/*-reports*' || true
  compgen -G '*/*/target/*-reports*' || true
}

# Usage: fail WHAT OUTPUT
fail() {
  failed+=("$1")
  notes+=("FAILED: $1" "$2")
  more_failed=$((more_failed + 1))
}

# For what the machine cannot run. Usage: skip WHAT REASON
skip() {
  notes+=("skipped: $1: unsupported here: $2")
  more_skipped=$((more_skipped + 1))
}

# A failed phase does not stop the run. Usage: phase TITLE COMMAND...
phase() {
  local start output
  start=$(($(wc -l <"$log") + 1))
  progress "$1"
  "${@:2}" && return
  output="$(tail -n "+$start" "$log" | grep --text '^\[ERROR\] .' || true)"
  # The summary shows a failed test. A compiler error, a timeout or a crashed test process is only in the log.
  if [[ "$output" == *"<<< "* ]]; then failed+=("$1"); else fail "$1" "$(head -n 30 <<<"$output")"; fi
}

# Records the seconds for the comparison with the budget. Usage: timed NAME COMMAND...
timed() {
  local status=0 start=$SECONDS
  "${@:2}" || status=$?
  say "$1 $((SECONDS - start))" >>.usher/times
  return "$status"
}

# Ends the run if there is nothing to test.
require_build() {
  is_built && return
  ((more_failed > 0)) || fail "the build" "$(grep --text '^\[ERROR\] .' "$log" | tail -n 30)"
  : >"$plan"
  finish
}

finish() {
  local folders status=0
  progress "Finished${failed[*]:+, with failures in: $(IFS=';' && echo "${failed[*]}")}"
  ((${#notes[@]} == 0)) || printf '%s\n' "${notes[@]}" | cut -c 1-300
  mapfile -t folders < <(report_folders)
  /usr/bin/python3 scripts/lib/summary.py --seed "${seed:-0}" "${summary_options[@]}" \
    --counts "$more_passed" "$more_failed" "$more_skipped" -- "${folders[@]}" || status=1
  ((${#failed[@]} == 0)) || status=1
  exit "$status"
}
