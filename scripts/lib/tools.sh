# shellcheck shell=bash
# Runs the tools of integration-tests. To be sourced after setup.sh, with $root set.

: "${root:?}"
tools_jar="$root/integration-tests/target/tools/lib/usher-tools.jar"

# Whether something was changed since the last build.
needs_build() {
  local jar built="" # the latest: that of another version may lie beside it
  for jar in "$root"/integration-tests/target/usher-integration-tests-*.jar; do
    [[ ! "$jar" -nt "$built" ]] || built="$jar"
  done
  # The quick tests build everything but the class list and its archive.
  [[ -e "$tools_jar" && -e "$root/broker-node/target/usher/lib/usher.classlist" && -e "$built" ]] || return 0
  [[ -n "$(find "$root/pom.xml" "$root"/{proto,broker-core,broker-node,integration-tests} \
    -name target -prune -o -name node_modules -prune -o -path '*/src/test' -prune \
    -o -type f -newer "$built" -print -quit)" ]]
}

# Builds when that is needed. A test sets SKIP_BUILD, because other tests are using the installation.
ensure_built() {
  require_tools jdk maven
  if [[ -z "${SKIP_BUILD:-}" ]] && needs_build; then
    say "Building; the first time this fetches libraries and takes some minutes"
    "$root/scripts/build" >&2
    # Maven leaves a jar alone whose contents have not changed, as after a change to the manual.
    touch "$root"/integration-tests/target/usher-integration-tests-*.jar
  fi
}

# The peer to compare with. Unpacked rather than installed: a package would start a service of its own.
find_etcd() {
  local folder="$root/.usher/etcd"
  export PATH="$PATH:$folder/usr/bin"
  has_tool etcd && return
  say "Fetching etcd"
  mkdir -p "$folder"
  (cd "$folder" && apt-get download -qq etcd-server && dpkg-deb --extract etcd-server_*.deb .) &>/dev/null &&
    has_tool etcd
}

# Replaces the shell by a tool: class name, then its arguments.
run_tool() {
  exec "$JAVA_HOME/bin/java" -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED \
    "-Dusher.home=$root/broker-node/target/usher" -cp "$tools_jar" "$@"
}
