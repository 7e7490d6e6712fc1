# on: lab
# reboot with a shutdown that only records its arguments, and the clocks of a host with systemd.
- name: Reboot
  hosts: all
  gather_facts: false
  tasks:
    - shell: |
        printf '#!/bin/sh\necho "$*" >>%s/calls\n' "$PWD" >shutdown; chmod +x shutdown; echo >calls
      args: {chdir: '{{ scratch }}'}
    - reboot:
        boot_time_command: 'wc -l {{ scratch }}/calls'
        search_paths: ['{{ scratch }}']
        reboot_timeout: 60
        connect_timeout: 10
        msg: a b
        pre_reboot_delay: 61
        post_reboot_delay: 1
        test_command: 'touch {{ scratch }}/tested'
    - reboot: {reboot_command: 'shutdown --own', boot_time_command: 'wc -l {{ scratch }}/calls', search_paths: ['{{ scratch }}']}
    - timezone: {name: Europe/Berlin, hwclock: UTC}
      check_mode: true
