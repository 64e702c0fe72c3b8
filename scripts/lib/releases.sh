# shellcheck shell=bash
# Builds the earlier releases that the upgrade tests run. To be sourced after setup.sh, with $root set.

: "${root:?}"

# Builds the releases that .usher/releases does not hold yet, side by side, since javac uses one core. Status 1 if one
# of them cannot be built. Usage: build_previous_releases newest|all
build_previous_releases() {
  local commit build lines builds=() status=0
  case "${1:-}" in
    newest) lines=1 ;;
    all) lines=+1 ;;
    *)
      warn "error: build_previous_releases expects newest or all, found '${1:-}'"
      return 2
      ;;
  esac
  while read -r commit _; do
    if [[ ! -f "$root/.usher/releases/$commit/lib/usher-broker-node.jar" ]]; then
      build_release "$commit" &
      builds+=($!)
    fi
  done < <(grep -v '^#' "$root/integration-tests/src/test/previous-releases" | tail -n "$lines")
  for build in "${builds[@]}"; do
    wait "$build" || status=1
  done
  return "$status"
}

# The steps are chained, because set -e does not apply to a function whose status is tested. exec.skip leaves out
# the portal's RDP client, which brokers do not use, and the class archive, which is void once it has been moved.
# The tests are not unpacked: maven.test.skip would also skip the test jars on which modules depend.
# Builds that download at the same time must not share a partial file.
build_release() {
  local commit="$1" release="$root/.usher/releases/$1" sources="$root/.usher/releases/$1-sources"
  if ! git -C "$root" cat-file -e "$commit^{commit}" 2>/dev/null; then
    warn "error: the released commit $commit is not in this clone; run 'git fetch --unshallow'"
    return 1
  fi
  say "== Building release $commit"
  rm -rf "$sources" "$release" &&
    mkdir -p "$sources" &&
    git -C "$root" archive "$commit" | tar -x --exclude='*/src/test' -C "$sources" &&
    mvn --batch-mode --quiet --file "$sources/pom.xml" -Dquick -Dexec.skip=true \
      -Daether.connector.resumeDownloads=false -pl broker-node -am package </dev/null &&
    mv "$sources/broker-node/target/usher" "$release" &&
    rm -rf "$sources"
}
