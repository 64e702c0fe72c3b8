# shellcheck shell=bash
# The rows of the budget table that start with "step:", other than the builds. To be sourced after phases.sh.

: "${budget:?}" "${excludes:?}" "${log:?}"

run_step() {
  case "$1" in
    native-sockets) maven --threads 2 surefire:test@native-sockets ;;
    debian-12:*) on_debian_12 "${1#*:}" ;;
    *) cannot "$budget names the step $1, which scripts/test does not know" ;;
  esac
}

# Repeats the stories of the installed site that are in some groups. Usage: on_debian_12 GROUP[,GROUP...]
on_debian_12() {
  if can_run_desktops; then
    names_in "${1//,/ }" | grep -wFf <(installed_site_classes) | other_tests >"$excludes.debian-12"
    scripts/lab-root bookworm >>"$log" &&
      integration_tests desktops "-Dfailsafe.excludesFile=$excludes.debian-12" -Dusher.lab.debian=bookworm \
        "-Dsurefire.reportNameSuffix=debian-12-${1%%,*}"
  else
    skip "the installed site on Debian 12" "real desktops need root and permission to create namespaces"
  fi
}

installed_site_classes() {
  grep -oE '\w+Stories' integration-tests/src/test/java/io/usher/it/desktops/FirstDesktopIT.java
}
