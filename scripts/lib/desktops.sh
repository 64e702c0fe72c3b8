# shellcheck shell=bash
# Set-up for real desktops: session hosts with xrdp and stock RDP clients, all on this machine. Source setup.sh first.
#
#   require_desktop_tools    # installs what is missing, after asking
#   can_run_desktops         # status 0 if this machine could run them once the tools are there
#   run_desktop_demo ROOT STAY    # the demo itself

DESKTOP_TOOLS=(xrdp xfreerdp Xvfb openbox xterm xsetroot xmessage xclip xdotool xprintidle import socat openssl)
DESKTOP_TOOLS+=(ip ss ps unshare nsenter)
# For published applications: what a host needs to show them, and some to publish.
DESKTOP_TOOLS+=(tint2 wmctrl xprop gxmessage python3 fonts-dejavu-core mousepad galculator)
# For printing, copied files and screen sharing.
DESKTOP_TOOLS+=(cupsd lpadmin fusermount3 freerdp-shadow-cli)
# What only the tests need: another server, and for lab machines that boot and install the package, its dependencies.
DESKTOP_TEST_TOOLS=(Xvnc systemd dbus-daemon dpkg-deb adduser curl findmnt setpriv)
# The second browser.
DESKTOP_TEST_TOOLS+=(firefox)
# The machines that power drivers switch on and off, and the way to them.
DESKTOP_TEST_TOOLS+=(systemd-nspawn libvirtd libvirt-daemon-driver-qemu virsh qemu-system-x86_64 qemu-img ovmf sshd)
# A load balancer, and a browser that trusts the site.
DESKTOP_TEST_TOOLS+=(haproxy certutil)
# For scripts/lab-root.
DESKTOP_TEST_TOOLS+=(debootstrap eatmydata)

# Namespaces need root, and a container may forbid them even to root.
can_run_desktops() {
  [[ "$(id -u)" == 0 ]] && unshare --mount --pid --net --uts --ipc --fork true 2>/dev/null
}

require_desktop_tools() {
  local tools=("${DESKTOP_TOOLS[@]}" xorgxrdp)
  [[ "$(id -u)" == 0 ]] || cannot "real desktops need root, for namespaces; start again with sudo"
  can_run_desktops || cannot "this machine forbids new namespaces, so no session hosts can be made on it"
  confirm_installation "${tools[@]}"
  require_tools "${tools[@]}"
}

# A desktop's worth of packages is more than a build needs: the user at the terminal decides, elsewhere --yes does.
confirm_installation() {
  local tool answer="" missing=()
  [[ "$ASSUME_YES" == true ]] && return
  for tool in "$@"; do
    has_tool "$tool" || missing+=("$(package_of "$tool")")
  done
  ((${#missing[@]} == 0)) && return
  [[ -t 0 ]] || cannot "missing: ${missing[*]}; start again with --yes to have them installed"
  read -r -p "Real desktops need ${missing[*]}. Install them? [y/N] " answer || true
  [[ "$answer" == [yY]* ]] || cannot "nothing was installed"
}

# Tells the story of real desktops: run_desktop_demo ROOT true|false, whether to stay. Needs what scripts/build makes.
run_desktop_demo() {
  local root="$1"
  rm -rf "$root/.usher/desktops"
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    "-Dusher.home=$root/broker-node/target/usher" \
    -cp "$root/integration-tests/target/tools/lib/usher-tools.jar" \
    io.usher.it.desktops.DesktopDemo "$root" "$root/.usher/desktops" "$2"
}
