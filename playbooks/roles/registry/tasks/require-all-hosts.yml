- name: refuse to judge by a part of the hosts
  assert:
    that: ansible_limit is not defined and registry_all is subset(ansible_play_hosts)
    fail_msg: "every host must tell which images it uses: no --limit, and none that is away. Nothing was changed"
    quiet: true
  vars:
    registry_all: "{{ ansible_play_hosts_all + registry_hosts }}"
  run_once: true
