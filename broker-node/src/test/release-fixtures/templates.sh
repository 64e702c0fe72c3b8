# shellcheck shell=bash disable=SC2154
# The part of make that creates clones. It uses the variables and functions of make.

# Prints the file of a host's running machine.
machine_of() { compgen -G "$machines/$1-*.on" | sed 's/\.on$//'; }

# Does what the first boot of a clone does: host, pool.
boot_clone() {
  local name token
  await machine_of "$1"
  read -r name token < <(sed -n 's/^seed=//p' "$(machine_of "$1")")
  site_fixtures join "$work/$1.keys" "$name" "$token"
  start_agent "$1" "$2" --tls-directory "$work/$1.keys"
  await prints '"current"' pool get "$2" -o json
}

# Leaves a shared clone in use, the trial of a newer template that has not joined yet, and a personal desktop.
use_templates() {
  local folder="$out/site/clone"
  usher role grant agent ou:agents
  usher pool create class --template vm:image --max-machines 3 --start-timeout 1h --stop-delay 2h
  usher pool create own --template vm:image --max-machines 2 --start-timeout 1h --stop-delay 2h --dedicated user
  usher resource create classroom --kind desktop --pool class
  usher resource create mine --kind desktop --pool own
  boot_clone class-001 class
  boot_clone own-001 own
  log_on karl active classroom
  log_on lena active mine
  usher pool update class --template vm:image-2
  await machine_of class-002
  usher pool resume class
  mkdir "$folder"
  cp "$(machine_of own-001)" "$folder/script-input.txt"
  sed -n 's/^seed=//p' "$(machine_of class-002)" >"$folder/unused-seed.txt"
  cp "$installation/lib/first-boot" "$folder"
  java -cp "$class_path" io.usher.node.power.clone.CloneFixtures "$folder" "$work/proxmox"
}
