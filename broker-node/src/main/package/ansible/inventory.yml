# The machines of the quick start. Ansible must be able to become root on each.
all:
  vars:
    usher_site: bremen
    usher_virtual_ip: 10.0.0.100
  children:
    usher_brokers:
      hosts:
        m1:
        m2:
        m3:
    usher_hosts:
      hosts:
        h1:
    usher_workstations:
      hosts:
        me:
