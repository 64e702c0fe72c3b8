# shellcheck shell=bash
# Sums up a run of scripts/test from Maven's log and reports. To be sourced with the root as the current folder.

# In a full run, only a test whose reason starts with these words may be skipped: it needs something of the machine
# that cannot be installed.
UNSUPPORTED="unsupported here:"

# The folders of all Maven modules, however deeply they are nested.
modules() {
  find . \( -name '.?*' -o -name node_modules -o -name src -o -name target \) -prune -o -name pom.xml -printf '%h\n'
}

# The folders with the test reports of all modules.
report_folders() {
  local module
  while read -r module; do
    compgen -G "$module/target/*-reports*" || true
  done < <(modules)
}

# Prints "class.method: reason" for each skipped test in the given XML reports.
skipped_in() {
  (($# > 0)) || return 0
  awk '
    function attribute(name) {
      if (!match($0, " " name "=\"[^\"]*\"")) return ""
      return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
    }
    function report(reason) {
      sub(/^.*Assumption failed: /, "", reason)
      print test (reason == "" ? "" : ": " reason)
    }
    /^ *<testcase / { test = attribute("classname") "." attribute("name") }
    # The reason for a disabled test is an attribute; that for a failed assumption starts a stack trace.
    /^ *<skipped/ { report(/Assumption failed: / && !/ message="/ ? $0 : attribute("message")) }
  ' "$@"
}

# The skipped tests of all modules.
skipped_tests() {
  local reports
  mapfile -t reports < <(report_folders | xargs --no-run-if-empty -I {} find {} -name 'TEST-*.xml')
  skipped_in "${reports[@]}" | sort -u
}

# Whether a line of skipped_tests gives the machine as its reason.
is_unsupported() {
  [[ "$1" == *"$UNSUPPORTED"* ]]
}

# Prints the integration test classes that have tests but are in no report, such as stories that no suite selects.
# Usage: classes_not_run EXCLUDED-TAGS
classes_not_run() {
  local file class
  while read -r file; do
    class="$(basename "$file" .java)"
    grep -qE "^@Tag\(\"(${1//,/|})\"\)" "$file" ||
      grep -qsE "<testcase .*classname=\"[a-z.]*$class\"" integration-tests/target/failsafe-reports*/TEST-*.xml ||
      echo "$class"
  done < <(grep -rlE --include='*'{IT,Stories}.java '@(Parameterized)?Test\b' integration-tests/src/test)
}

# Prints how many tests passed, failed and were skipped, from a log of Python's unittest.
python_counts() {
  awk '
    function count(name) { return match($0, "[( ]" name "=[0-9]+") ? substr($0, RSTART + length(name) + 2) + 0 : 0 }
    /^Ran [0-9]+ tests? in / { run = $2 }
    /^(OK|FAILED)( \(|$)/ { failed = count("failures") + count("errors"); skipped = count("skipped") }
    END { printf "%d %d %d\n", run - failed - skipped, failed, skipped }
  ' "$1"
}

# Prints which tests failed, Maven's counts, and their sum: closing_lines LOG PASSED FAILED SKIPPED. The numbers are
# added to Maven's, for what it does not count, or counts differently.
closing_lines() {
  local counts='^\[[A-Z]+\] Tests run: [0-9]+, Failures: [0-9]+, Errors: [0-9]+, Skipped: [0-9]+$'
  local failure='^\[ERROR\]   [A-Za-z0-9]+(Test|IT|Stories)[^A-Za-z0-9]'
  # A message may have several lines, and its first one is often only a description.
  FAILURE="$failure" COUNTS="$counts" awk '
    /^\[(INFO|WARNING|ERROR)\]/ { left = 0 }
    $0 ~ ENVIRON["FAILURE"] { left = 20 }
    left-- > 0 || $0 ~ ENVIRON["COUNTS"]' "$1" | cut -c 1-300
  # These have the seed that repeats the order of the stories.
  grep -E ' FAILED after [0-9]+ s, seed ' "$1" || true
  # A timeout, a crashed test process or a format error fails the run without failing a test.
  grep -qE "$failure" "$1" || awk '/^\[ERROR\] ./ && shown++ < 10' "$1" | cut -c 1-300
  { grep -E "$counts" "$1" || true; } | tr -d ',' | awk -v passed="$2" -v failed="$3" -v skipped="$4" '
    { passed += $4 - $6 - $8 - $10; failed += $6 + $8; skipped += $10 }
    END { printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped }'
}
