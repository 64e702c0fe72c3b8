# shellcheck shell=bash
# Selects tests from the budget table. To be sourced with the root as the current folder.

budget=integration-tests/src/test/budget.txt
# The rows of this run, and the tests of all other rows in the form that Surefire and Failsafe exclude.
plan=.usher/plan
excludes="$PWD/.usher/excludes"

# Prints the groups whose names start with a prefix, without it: groups_named PREFIX
groups_named() {
  awk '{ print $1 }' "$budget" | sed -n "s/^$1//p" | sort -u
}

# Prints the names in the rows of some groups: names_in GROUP...
names_in() {
  awk -v groups=" $* " 'NF && index(groups, " " $1 " ") { print $3 }' "$budget"
}

# Prints the tests of the table that standard input does not name.
other_tests() {
  awk 'FILENAME == "-" { selected[$0]; next } /^[a-z]/ && $3 !~ /:/ && !($3 in selected) { print $3 }' - "$budget"
}

# Usage: make_plan GROUP...
make_plan() {
  names_in "$@" | awk '!seen[$0]++' >"$plan"
  other_tests <"$plan" >"$excludes"
}

# Adds the unit tests that have no row, so that the summary notices one that did not run.
plan_fast_unit_tests() {
  test_sources | grep 'Test\.java$' | xargs grep -LF '@Tag("native-sockets")' | xargs basename --suffix .java |
    grep -vxFf "$excludes" >>"$plan"
}

# Removes the tests that have a JUnit tag from the plan.
unplan_tag() {
  local classes
  classes="$(planned_files 'IT|Stories' | xargs grep -lF "@Tag(\"$1\")" | xargs basename --suffix .java)"
  sed -Ei "/^(${classes//$'\n'/|})(#|\$)/d" "$plan"
}

# Prints the planned steps or fuzz targets, without their prefix: planned step|fuzz
planned() {
  sed -n "s/^$1://p" "$plan"
}

# Prints the source files of the planned tests whose class names match a pattern: planned_files PATTERN
planned_files() {
  test_sources | grep -Ff <(sed -nE "s,^([A-Za-z0-9]*($1))(#.*)?\$,/\\1.java,p" "$plan") || true
}

# Whether a planned integration test has a JUnit tag.
plan_has_tag() {
  [[ -n "$(planned_files 'IT|Stories' | xargs --no-run-if-empty grep -lF "@Tag(\"$1\")")" ]]
}

test_sources() {
  find proto broker-* integration-tests \( -name target -o -name node_modules \) -prune -o \
    -path '*/src/test/java/*' -regextype posix-extended -regex '.*(Test|IT|Stories|Benchmark)\.java' -print
}
