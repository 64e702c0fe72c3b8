#!/usr/bin/env bash
# Sets up a host of the demo from the inside, so that its desktops do what the user guide says. It is started by the
# Java class DesktopHost, with the DIRECTORY of desktop-machine.sh, and changes nothing outside that:
#
#   demo-host.sh DIRECTORY JAVA_HOME
set -euo pipefail

directory=$1
export JAVA_HOME=$2

# This machine's own CUPS and its printers stay as they are.
start_cups() {
  local folder
  mkdir -p /run/cups
  for folder in /etc/cups /run/cups /usr/lib/cups/backend /var/cache/cups /var/spool/cups; do
    mkdir -p "$directory$folder"
    mount --bind "$directory$folder" "$folder"
  done
  mkdir -p /var/log/cups
  cp /usr/share/cups/cupsd.conf.default /etc/cups/cupsd.conf
  : >/etc/cups/cups-files.conf
  cupsd
}

# Openbox's own menu lists this machine's programs, and cannot lock the screen.
write_menu() {
  mkdir -p "$1/.config/openbox"
  cat >"$1/.config/openbox/menu.xml" <<'END'
<openbox_menu xmlns="http://openbox.org/">
  <menu id="root-menu" label="Menu">
    <item label="Terminal"><action name="Execute"><command>xterm</command></action></item>
    <item label="Text editor"><action name="Execute"><command>mousepad</command></action></item>
    <item label="Calculator"><action name="Execute"><command>galculator</command></action></item>
    <item label="Lock Screen"><action name="Execute"><command>sh -c '$USHER_LOCK_COMMAND'</command></action></item>
    <item label="Log off"><action name="Exit"/></item>
  </menu>
</openbox_menu>
END
  chown --recursive --reference="$1" "$1/.config"
}

start_cups
for home in "$directory"/home/*; do
  write_menu "$home"
done
install -D "$directory/log/agent.yaml" "$directory/etc/usher/agent.yaml"
/run/usher-lab/bin/usher host setup --root "$directory"
pkill -HUP --exact xrdp-sesman
