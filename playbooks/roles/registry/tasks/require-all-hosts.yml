- name: Check that the run includes all registry hosts and clients
  assert:
    that: ansible_limit is not defined and registry_all is subset(ansible_play_hosts)
    fail_msg: Every host must report which images it uses. Run again without --limit, when all hosts are reachable. Nothing was changed
    quiet: true
  vars:
    registry_all: "{{ ansible_play_hosts_all + registry_hosts }}"
  run_once: true
