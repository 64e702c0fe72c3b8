#!/usr/bin/env bash
# First process (pid 1) of one machine of the desktop lab, inside its own mount, pid, network, UTS and
# IPC namespaces. It is started by the Java class LabMachine, never by hand:
#
#   desktop-machine.sh host|client NAME DIRECTORY SOURCE_TREE
#   desktop-machine.sh server|desktop-server NAME DIRECTORY SOURCE_TREE
#
# DIRECTORY holds what this machine must not share with the others: etc/, log/ and home/ of a host. A server boots
# systemd from a private copy of the root file system that DIRECTORY/system links to. Only a desktop-server starts the
# services that are installed there.
# The machine lives as long as standard input stays open. When the lab ends, in whatever way, the
# kernel closes the pipe, this process ends, and the pid namespace takes every other process with it.
set -euo pipefail

role=$1
name=$2
directory=$3
source_tree=$4

# X servers keep their locks and sockets in /tmp, so each machine needs one of its own; what it has to
# share stays where it is.
mount_own_tmp() {
  local shared number=0
  local -a kept=()
  mount -t tmpfs -o size=1m tmpfs /mnt
  for shared in "$(dirname "$directory")" "$source_tree"; do
    [[ "$shared" == /tmp/* ]] || continue
    mkdir "/mnt/$number"
    mount --bind "$shared" "/mnt/$number"
    kept+=("$shared")
    number=$((number + 1))
  done
  mount -t tmpfs -o mode=1777,size=256m tmpfs /tmp
  number=0
  for shared in "${kept[@]}"; do
    mkdir -p "$shared"
    mount --bind "/mnt/$number" "$shared"
    number=$((number + 1))
  done
  umount --recursive /mnt
  mkdir -m 1777 /tmp/.X11-unix /tmp/.ICE-unix
}

# DIRECTORY/systems lists root file systems whose programs a host has in place of this machine's.
overlay_systems() {
  local folder
  for folder in /usr /etc/X11; do
    mount -t overlay -o "lowerdir=$(sed "s|\$|$folder:|" "$directory/systems" | tr -d '\n')$folder" overlay "$folder"
  done
}

start_session_host() {
  local file
  # The machine's own account files stay as they are: these are copies with the lab's users in them.
  for file in passwd group shadow gshadow pam.d xrdp; do
    mount --bind "$directory/etc/$file" "/etc/$file"
  done
  mount --bind "$directory/log" /var/log
  # This host has no logind, but its agent would see the directories of the machine's own, and ask every second.
  [[ ! -d /run/systemd ]] || mount -t tmpfs -o mode=755,size=1m tmpfs /run/systemd
  mkdir -p /run/xrdp /run/usher-agent /run/usher-sessions /run/usher-lab
  # Users run the session helper, and cannot reach a source tree that lies below a private folder.
  mount --bind -o ro "$source_tree/broker-node/target/usher" /run/usher-lab
  mount -t tmpfs -o mode=755,size=1m tmpfs /run/usher-sessions
  mount -t tmpfs -o mode=700,size=8m tmpfs /run/usher-agent
  mount -t tmpfs -o mode=755,size=16m tmpfs /run/xrdp
  mkdir -m 3777 /run/xrdp/sockdir
  xrdp-sesman --nodaemon >"$directory/log/sesman.out" 2>&1 </dev/null &
  xrdp --nodaemon >"$directory/log/xrdp.out" 2>&1 </dev/null &
}

# A root of its own over the shared one: what is written there ends with the server.
mount_own_root() {
  local root=$1 node system
  system="$(readlink "$directory/system")"
  mount -t tmpfs -o size=3g tmpfs "$directory"
  mkdir "$directory"/{upper,work,root}
  mount -t overlay -o "lowerdir=$system,upperdir=$directory/upper,workdir=$directory/work" overlay "$root"
  mount -t proc proc "$root/proc"
  # What is set here and in /sys would hold for the whole machine.
  mount --bind "$root/proc/sys" "$root/proc/sys"
  mount -o remount,bind,ro "$root/proc/sys"
  mount -t sysfs -o ro sysfs "$root/sys"
  mount -t tmpfs -o mode=755,size=1m tmpfs "$root/dev"
  for node in null zero full random urandom tty fuse; do
    [[ -e "/dev/$node" ]] || continue
    touch "$root/dev/$node"
    mount --bind "/dev/$node" "$root/dev/$node"
  done
  mkdir "$root"/dev/{pts,shm}
  mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts "$root/dev/pts"
  ln -s pts/ptmx "$root/dev/ptmx"
  ln -s /proc/self/fd "$root/dev/fd"
  mount -t tmpfs -o mode=1777 tmpfs "$root/dev/shm"
  mount -t tmpfs -o mode=755 tmpfs "$root/run"
  mount -t tmpfs -o mode=1777 tmpfs "$root/tmp"
}

# Leaves out unwanted services, and what would ask for this machine's devices.
prepare_systemd() {
  local root=$1 unit
  rm -rf "$root"/etc/systemd/system/{getty,timers,sysinit}.target.wants
  if [[ "$role" == server ]]; then
    rm -rf "$root"/etc/systemd/system/{multi-user,sockets}.target.wants "$root"/etc/rc?.d/*
  fi
  # Nobody reads the index of manual pages, which every installation would update.
  rm -f "$root/var/lib/man-db/auto-update"
  for unit in systemd-udevd.service systemd-udevd-{control,kernel}.socket systemd-udev-trigger.service getty.target \
    systemd-{sysctl,random-seed,remount-fs,modules-load,binfmt}.service proc-sys-fs-binfmt_misc.automount; do
    ln -sf /dev/null "$root/etc/systemd/system/$unit"
  done
  # As 'usher host check' advises where rtkit cannot start: every client of the sound server would wait 25 s for it.
  ln -sf /dev/null "$root/etc/systemd/system/rtkit-daemon.service"
  # Tests set JVM options that save time; benchmarks and the demo run the shipped ones.
  mkdir -p "$root/etc/systemd/system.conf.d"
  printf '[Manager]\nDefaultEnvironment="USHER_JAVA_OPTS=%s"\n' "${USHER_JAVA_OPTS:-}" \
    >"$root/etc/systemd/system.conf.d/lab.conf"
  echo "$name" >"$root/etc/hostname"
  # The lab has no name server, so a lookup must fail at once instead of timing out.
  rm -f "$root"/etc/{hosts,resolv.conf}
  printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$name" >"$root/etc/hosts"
  # systemd would take the id of D-Bus, which is the same in every copy.
  rm -f "$root/var/lib/dbus/machine-id"
  : >"$root/etc/machine-id"
  : >"$root/etc/fstab"
}

become_server() {
  local root=$directory/root groups
  # Named after the lab's directory, since labs run side by side. LabServer removes it.
  groups="$(findmnt --noheadings --first-only --output TARGET --types cgroup2)/$(basename "${directory%/*}")-$name"
  mkdir -p "$groups"
  echo $$ >"$groups/cgroup.procs"
  mount_own_root "$root"
  prepare_systemd "$root"
  ip link set lo up
  # The server ends with this pipe, too, even if a signal has ended the test's whole process group.
  exec 3<&0
  (trap '' HUP TERM; cat <&3 >/dev/null || true; kill -KILL -1; exec systemctl poweroff --force --force) &
  cd "$root"
  mkdir -p mnt/before
  exec unshare --cgroup -- bash -c '
    mount -t cgroup2 cgroup2 sys/fs/cgroup
    pivot_root . mnt/before
    umount --lazy /mnt/before
    echo ready
    exec env -i container=lab PATH=/usr/sbin:/usr/bin:/sbin:/bin \
      setpriv --bounding-set -sys_module,-sys_time,-sys_rawio,-syslog /lib/systemd/systemd --unit=multi-user.target
  ' 3<&-
}

hostname "$name"
mount --make-rprivate /
if [[ "$role" == *server ]]; then
  become_server
fi
mount -t proc proc /proc
[[ ! -f "$directory/systems" ]] || overlay_systems
mount_own_tmp
ip link set lo up
if [[ "$role" == host ]]; then
  start_session_host
fi
echo ready
# As pid 1 this shell also collects the orphans of ended sessions while it waits.
cat >/dev/null || true
