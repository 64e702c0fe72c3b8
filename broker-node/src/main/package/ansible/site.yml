# Sets up a site as the quick start does: ansible-playbook -i inventory.yml site.yml
# Put usher.deb and usher-host.deb beside this file. See "Unattended installation" in the manual.
#
# Repeating a setup command would create new join tokens, so a marker file records that it has succeeded. The
# configuration file cannot serve as the marker, because an interrupted command has already written it.
- name: Install the packages
  hosts: usher_brokers:usher_hosts:usher_workstations
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars:
    is_host: "{{ 'usher_hosts' in group_names }}"
    debs: "{{ ['./usher.deb'] + (['./usher-host.deb'] if is_host else []) }}"
    desktop: "{{ usher_desktop_packages | default(['xfce4']) if is_host else [] }}"
  tasks:
    - name: Check the inventory
      ansible.builtin.assert:
        that:
          - usher_site is defined
          - groups.usher_brokers | default([]) | length > 0
        fail_msg: The inventory needs the variable usher_site and a machine in the group usher_brokers.
        quiet: true
      run_once: true

    - name: Copy the packages
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /var/cache/usher-packages/
        mode: "0644"
      loop: "{{ debs }}"

    - name: Update the package lists
      ansible.builtin.command: apt-get update
      changed_when: false
      tags: apt-update

    # Unlike the apt module, this never upgrades Usher, which would restart all brokers at once.
    - name: Install what is missing
      ansible.builtin.command:
        argv: "{{ ['apt-get', 'install', '--yes', '--no-upgrade', '-oDPkg::Lock::Timeout=300'] + debs + desktop }}"
        chdir: /var/cache/usher-packages
      environment:
        DEBIAN_FRONTEND: noninteractive
        LC_ALL: C
      register: installation
      changed_when: "'Setting up ' in installation.stdout"

- name: Create the site
  hosts: usher_brokers[0]
  become: true
  gather_facts: false
  vars:
    marker: /etc/usher/ansible-broker.done
  tasks:
    - &find_marker
      name: Look for an earlier run
      ansible.builtin.stat:
        path: "{{ marker }}"
      register: earlier

    - name: Look for other brokers
      ansible.builtin.stat:
        path: /etc/usher/broker.yaml
      delegate_to: "{{ item }}"
      loop: "{{ groups.usher_brokers[1:] }}"
      register: others
      when: not earlier.stat.exists

    - name: Refuse to create a second site
      ansible.builtin.assert:
        that: others.results | selectattr('stat.exists') | list | length == 0
        fail_msg: The site already exists. The first of usher_brokers must be a broker that this playbook has set up.
        quiet: true
      when: not earlier.stat.exists

    - name: Set up the first broker
      when: not earlier.stat.exists
      block:
        - name: Run usher site create
          ansible.builtin.command: >-
            usher site create {{ usher_site | quote }}
            --pool {{ usher_pool | default('office') | quote }}
            --administrator {{ usher_administrator | default('admin') | quote }}
            {{ '--virtual-ip ' ~ usher_virtual_ip | quote if usher_virtual_ip is defined else '' }}
          register: created
          no_log: true

        - name: Publish a desktop
          ansible.builtin.command:
            cmd: usher apply -f -
            stdin: "resources: {desktop: {pools: [{{ usher_pool | default('office') | to_json }}]}}"

        - &write_marker
          name: Record the success
          ansible.builtin.copy:
            content: "Delete this file to have the Ansible playbook repeat the setup.\n"
            dest: "{{ marker }}"
            mode: "0644"
      # no_log hides errors along with the tokens. Usher's error messages contain no tokens.
      rescue: &show_error
        - name: Show the error
          ansible.builtin.fail:
            msg: "{{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) }}"
      # The command prints it only once, also if it then reports a failure.
      always:
        - name: Save the passphrase of the backups beside this playbook
          ansible.builtin.copy:
            content: "{{ created.stdout | regex_findall('Backup passphrase: (.+)') | first }}"
            dest: "{{ playbook_dir }}/{{ usher_site }}-backup-passphrase"
            mode: "0600"
          delegate_to: localhost
          become: false
          no_log: true
          when: "'Backup passphrase: ' in created.stdout | default('')"

- name: Add the other brokers
  hosts: usher_brokers:!usher_brokers[0]
  become: true
  gather_facts: false
  # A site changes its membership one broker at a time.
  serial: 1
  vars:
    marker: /etc/usher/ansible-broker.done
    token_for: broker
    join_command: usher broker join
  tasks: &join_once
    - *find_marker
    - name: Join the site
      when: not earlier.stat.exists
      block:
        - &create_token
          name: Create a token
          ansible.builtin.command: usher token create {{ token_for }} --uses 1 --for 1h
          delegate_to: "{{ groups.usher_brokers[0] }}"
          become: true
          register: token
          no_log: true

        - &use_token
          name: Run {{ join_command }}
          ansible.builtin.command:
            cmd: "{{ join_command }} -"
            stdin: "{{ token.stdout }}"
          no_log: true

        - *write_marker
      rescue: *show_error

- name: Add the hosts
  hosts: usher_hosts
  become: true
  gather_facts: false
  vars:
    marker: /etc/usher/ansible-host.done
    token_for: host --pool {{ usher_pool | default('office') | quote }}
    join_command: usher host join
  tasks: *join_once

- name: Sign the administrator in
  hosts: usher_workstations
  gather_facts: false
  vars:
    token_for: user {{ usher_administrator | default('admin') | quote }}
    join_command: usher login
  tasks:
    - name: Look for a login
      ansible.builtin.shell: test -s "${XDG_CONFIG_HOME:-$HOME/.config}"/usher/{{ usher_site | quote }}/servers
      register: login
      changed_when: false
      failed_when: login.rc > 1

    - name: Sign in
      when: login.rc == 1
      block:
        - *create_token
        - *use_token
      rescue: *show_error
