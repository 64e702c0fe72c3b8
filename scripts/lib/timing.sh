# shellcheck shell=bash
# Measures where scripts/test spends its time. To be sourced after setup.sh, with the root as the current folder.
# Processor time and JVMs are those of the whole machine, since lab machines leave the script's process tree.

jvm_list=.usher/jvms
phase_times=()

# Appends each new JVM to $jvm_list until it is killed. It can miss one that lives for less than a second.
watch_jvms() {
  local process
  local -A seen
  while sleep 1; do
    while read -r process; do
      [[ -n "${seen[$process]:-}" ]] || echo "$process"
      seen[$process]=1
    done < <(grep -lsx java /proc/[0-9]*/comm)
  done >>"$jvm_list"
}

start_timing() {
  : >"$jvm_list"
  watch_jvms &
}

busy_seconds() {
  awk -v ticks="$(getconf CLK_TCK)" '$1 == "cpu" { print int(($2 + $3 + $4 + $7 + $8) / ticks) }' /proc/stat
}

# Runs a command, records what it cost, and returns its status. Usage: timed TITLE COMMAND...
timed() {
  local status=0 start=$SECONDS busy jvms
  busy="$(busy_seconds)"
  jvms="$(wc -l <"$jvm_list")"
  say "== $1"
  "${@:2}" || status=$?
  phase_times+=("$(printf '%7d %7d %5d  %s' \
    $((SECONDS - start)) $(($(busy_seconds) - busy)) $(($(wc -l <"$jvm_list") - jvms)) "$1")")
  return "$status"
}

# Prints the slowest classes of a Maven log, and all phases. .usher/class-times gets every class.
print_times() {
  sed -nE 's/.*Time elapsed: ([0-9,.]+) s.* -- in (.*\.)?([A-Za-z0-9$]+)$/\1 \3/p' "$1" | tr -d , | sort -rn |
    awk '{ printf "%7.1f  %s\n", $1, $2 }' >.usher/class-times
  say "seconds  class (all are in .usher/class-times)"
  head -n 20 .usher/class-times
  say "seconds   CPU s  JVMs  phase"
  printf '%s\n' "${phase_times[@]}"
  say "scripts/test took $((SECONDS / 60)) min $((SECONDS % 60)) s and started $(wc -l <"$jvm_list") JVMs"
}
