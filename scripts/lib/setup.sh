# shellcheck shell=bash
# Set-up shared by the scripts: finds the tools that a script needs, and installs what is missing.
#
#   source "$root/scripts/lib/setup.sh"
#   ASSUME_YES=true            # when the caller was given --yes
#   require_tools jdk maven ip
#
# What is missing is installed with apt: at once when run as root, through sudo after --yes, else the script stops
# with exit status 2 and says what to install. A good JDK is exported as JAVA_HOME. Where a tool comes from is said in
# package_of, and nowhere else.

OLDEST_JAVA=25
OLDEST_MAVEN=3.10
OLDEST_NODE=26
: "${ASSUME_YES:=false}"

say() { printf '%s\n' "$*"; }
warn() { printf '%s\n' "$*" >&2; }

# Ends the script because the machine lacks something: exit status 2, so that it is not taken for a failed test.
cannot() {
  warn "error: $*"
  exit 2
}

# Gives what was built as root back to the owner of the sources, who can then build again: for the end of a script.
leave_to_owner() {
  local path made=()
  : "${root:?}"
  [[ "$(id -u)" == 0 ]] || return 0
  for path in "$root"/.usher "$root"/target "$root"/{*,*/*}/target "$root"/{proto,scripts/js}/node_modules \
    "$root"/{*,*/*}/src/{main/npm,test/browser}/node_modules; do
    [[ ! -e "$path" ]] || made+=("$path")
  done
  ((${#made[@]} == 0)) || chown -R --reference="$root/pom.xml" "${made[@]}"
}

# Installs what the package-lock.json of a folder names, unless exactly that is installed.
install_npm_packages() {
  cmp -s "$1/package-lock.json" "$1/node_modules/.checked-lock" && return
  # A transfer that hangs is given up and tried again, not after five minutes as by default.
  (cd "$1" && npm ci --ignore-scripts --loglevel=error --fetch-timeout=60000 --fetch-retries=4 </dev/null >/dev/null)
  cp "$1/package-lock.json" "$1/node_modules/.checked-lock"
}

# The Debian or Ubuntu package that brings a tool.
package_of() {
  case "$1" in
    jdk) echo "openjdk-$OLDEST_JAVA-jdk-headless" ;;
    dpkg-deb) echo dpkg ;;
    ansible-playbook) echo ansible-core ;;
    rpmbuild) echo rpm ;;
    fusermount3) echo fuse3 ;;
    cupsd) echo cups-daemon ;;
    lpadmin) echo cups-client ;;
    firefox) newest_choice firefox-esr firefox ;;
    certutil) echo libnss3-tools ;;
    zbarimg) echo zbar-tools ;;
    man) echo man-db ;;
    chattr) echo e2fsprogs ;;
    mkfs.xfs) echo xfsprogs ;;
    mkfs.btrfs) echo btrfs-progs ;;
    systemd-analyze) echo systemd ;;
    promtool) newest_choice promtool prometheus ;;
    ip | ss) echo iproute2 ;;
    ps | pgrep) echo procps ;;
    unshare | nsenter | findmnt | setpriv) echo util-linux ;;
    Xvfb) echo xvfb ;;
    xfreerdp) newest_choice freerdp2-x11 freerdp3-x11 ;;
    freerdp-shadow-cli) newest_choice freerdp2-shadow-x11 freerdp3-shadow-x11 ;;
    Xvnc) echo tigervnc-standalone-server ;;
    dbus-daemon) echo dbus ;;
    xsetroot) echo x11-xserver-utils ;;
    xmessage | xprop) echo x11-utils ;;
    import) echo imagemagick ;;
    systemd-nspawn) echo systemd-container ;;
    libvirtd) echo libvirt-daemon ;;
    virsh) echo libvirt-clients ;;
    qemu-system-x86_64) echo qemu-system-x86 ;;
    qemu-img) echo qemu-utils ;;
    samba) newest_choice samba-ad-dc samba ;;
    sshd) echo openssh-server ;;
    *) echo "$1" ;;
  esac
}

# The first of the packages that this machine can install.
newest_choice() {
  local package
  for package in "$@"; do
    if [[ -n "$(apt-cache search --names-only "^$package\$" 2>/dev/null)" ]]; then
      echo "$package"
      return
    fi
  done
  echo "$1"
}

# The major version of the JDK in a folder, 0 when there is none (a JRE does not count).
java_version_of() {
  local found
  [[ -x "$1/bin/javac" && -x "$1/bin/java" ]] || { echo 0; return; }
  found="$("$1/bin/javac" -version 2>&1 | sed -n 's/^javac \([0-9]*\).*/\1/p')"
  echo "${found:-0}"
}

# All JDKs of this machine, oldest first, one per line: version and folder.
known_jdks() {
  local home javac
  javac="$(readlink -f "$(command -v javac || true)")"
  for home in "${JAVA_HOME:-}" "${javac%/bin/javac}" /usr/lib/jvm/*; do
    [[ -n "$home" && -d "$home" ]] && echo "$(java_version_of "$home") $(readlink -f "$home")"
  done | sort -n -u | awk -v oldest="$OLDEST_JAVA" '$1 >= oldest'
}

# Chooses the JDK to build with: the caller's JAVA_HOME if it is good enough, else the oldest good one, because that is
# the one which the class files promise to run on.
choose_jdk() {
  if [[ -n "${JAVA_HOME:-}" ]] && (($(java_version_of "$JAVA_HOME") >= OLDEST_JAVA)); then
    return 0
  fi
  local home
  home="$(known_jdks | head -n 1 | cut -d' ' -f2-)"
  [[ -n "$home" ]] || return 1
  export JAVA_HOME="$home"
}

# Usage: is_at_least VERSION OLDEST
is_at_least() {
  [[ "$(printf '%s\n' "$1" "$2" | sort -V | head -n 1)" == "$2" ]]
}

has_tool() {
  case "$1" in
    jdk) choose_jdk ;;
    maven) is_at_least "$(mvn --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p')" "$OLDEST_MAVEN" ;;
    node | npm) command -v npm >/dev/null && is_at_least "$(node --version | tr -d v)" "$OLDEST_NODE" ;;
    xfreerdp) command -v xfreerdp >/dev/null || command -v xfreerdp3 >/dev/null ;; # That of freerdp3-x11.
    xorgxrdp) [[ -e /usr/lib/xorg/modules/libxorgxrdp.so ]] ;;
    freerdp-shadow-cli) command -v freerdp-shadow-cli >/dev/null || command -v freerdp-shadow-cli3 >/dev/null ;;
    python3 | flake8 | mypy) [[ -x "/usr/bin/$1" ]] ;; # Users of the lab cannot reach one in the caller's home.
    fonts-dejavu-core) [[ -e /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf ]] ;;
    systemd) [[ -x /lib/systemd/systemd ]] ;;
    postgresql) compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null ;;
    samba-* | python3-* | libvirt-* | gss-ntlmssp | ovmf)
      dpkg-query --show --showformat '${db:Status-Status}' "$1" 2>/dev/null | grep -qx installed
      ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

# Sees to it that each of the tools is there.
require_tools() {
  local tool missing=()
  for tool in "$@"; do
    has_tool "$tool" && continue
    # The packages of distributions are too old.
    case "$tool" in
      maven) cannot "Maven $OLDEST_MAVEN or newer is needed; install it from https://maven.apache.org" ;;
      node | npm) cannot "Node.js $OLDEST_NODE or newer is needed, with npm; install it from https://nodejs.org" ;;
    esac
    missing+=("$tool")
  done
  ((${#missing[@]} == 0)) && return 0
  install_tools "${missing[@]}"
  for tool in "${missing[@]}"; do
    has_tool "$tool" || cannot "$tool is still missing after installing $(package_of "$tool"); install it by hand"
  done
}

install_tools() {
  local tool packages=() as_root=()
  command -v apt-get >/dev/null \
    || cannot "missing: $*; this machine has no apt-get, so install them by hand and start again"
  if [[ "$(id -u)" != 0 ]]; then
    [[ "$ASSUME_YES" == true ]] \
      || cannot "missing: $*; run as root or with --yes to have them installed, or install them by hand"
    command -v sudo >/dev/null || cannot "missing: $*; neither root nor sudo, so install them by hand"
    as_root=(sudo)
  fi
  say "Installing what is missing: $*"
  "${as_root[@]}" apt-get update -qq \
    || warn "warning: the package lists could not be refreshed; trying with the old ones"
  for tool in "$@"; do
    packages+=("$(package_of "$tool")")
  done
  install_packages "${packages[@]}" || cannot "could not install ${packages[*]}; install them by hand and start again"
}

# Installs packages and leaves their servers off: xrdp would offer desktops of this machine to everybody, and the tests
# start their own. A server that was there before goes on. Uses as_root of its caller.
install_packages() {
  local policy=/usr/sbin/policy-rc.d status=0 service new_services=()
  for service in xrdp xrdp-sesman prometheus postgresql nginx squid slapd smbd nmbd samba-ad-dc winbind ssh cups; do
    [[ -e "/lib/systemd/system/$service.service" ]] || new_services+=("$service")
  done
  # In a subshell, so that the policy goes away however the installation ends.
  (
    if [[ ! -e "$policy" ]]; then
      trap '"${as_root[@]}" rm -f "$policy"' EXIT
      printf '#!/bin/sh\nexit 101\n' | "${as_root[@]}" tee "$policy" >/dev/null
      "${as_root[@]}" chmod 755 "$policy"
    fi
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive \
      apt-get install -y -qq --no-install-recommends -o DPkg::Lock::Timeout=600 "$@" </dev/null >/dev/null
  ) || status=$?
  for service in "${new_services[@]}"; do
    if [[ -d /run/systemd/system && -e "/lib/systemd/system/$service.service" ]]; then
      "${as_root[@]}" systemctl disable --quiet "$service" || warn "warning: $service will start at the next boot"
    fi
  done
  return "$status"
}
