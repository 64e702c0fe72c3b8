# shellcheck shell=bash
# Builds the previous release, which the upgrade tests run. To be sourced after setup.sh, with $root set.

: "${root:?}"

# Prints the folder in which all clones share their builds. For root it is that of scripts/lab-root.
release_cache() {
  local default=/var/cache/usher-lab
  [[ "$(id -u)" == 0 ]] || default="${XDG_CACHE_HOME:-$HOME/.cache}/usher-lab"
  say "${USHER_LAB_CACHE:-$default}"
}

# Links .usher/releases to the cache, and builds the release unless it is there. Status 1 if it cannot be built.
build_previous_release() {
  local commit
  commit="$(<"$root/integration-tests/src/test/previous-release")"
  # Private, as scripts/lab-root needs it.
  (umask 077 && mkdir -p "$(release_cache)/releases") &&
    rm -rf "$root/.usher/releases" && ln -s "$(release_cache)/releases" "$root/.usher/releases" || return
  [[ -f "$root/.usher/releases/$commit/lib/usher-broker-node.jar" ]] || build_release "$commit"
}

# The steps are chained, because set -e does not apply to a function whose status is tested. exec.skip leaves out
# the portal's RDP client, which brokers do not use, and the class archive, which is void once it has been moved.
# The tests are not unpacked: maven.test.skip would also skip the test jars on which modules depend.
# Builds that download at the same time must not share a partial file. The cache may be on another file system, to
# which a move is not atomic.
build_release() {
  local commit="$1" release="$root/.usher/releases/$1" sources="$root/.usher/sources-$1"
  if ! git -C "$root" cat-file -e "$commit^{commit}" 2>/dev/null; then
    warn "error: the released commit $commit is not in this clone; run 'git fetch --unshallow'"
    return 1
  fi
  say "== Building release $commit"
  rm -rf "$sources" "$release" "$release.partial" &&
    mkdir -p "$sources" &&
    git -C "$root" archive "$commit" | tar -x --exclude='*/src/test' -C "$sources" &&
    nice mvn --batch-mode --quiet --file "$sources/pom.xml" -Dquick -Dexec.skip=true -Darchive.skip \
      -Daether.connector.resumeDownloads=false -pl broker-node -am package </dev/null &&
    mv "$sources/broker-node/target/usher" "$release.partial" &&
    mv "$release.partial" "$release" &&
    rm -rf "$sources"
}
