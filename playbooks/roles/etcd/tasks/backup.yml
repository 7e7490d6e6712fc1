- name: Probe the health of each etcd member
  guard: none
  command: "{{ etcdctl }} endpoint health"
  register: etcd_health
  changed_when: false
  failed_when: false
  check_mode: false

- name: Select a healthy etcd member
  set_fact:
    etcd_source: "{{ etcd_health_by_host | selectattr('1', 'eq', 0) | map('first') | first | default('') }}"
  vars:
    etcd_health_by_host: "{{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['etcd_health', 'rc'])) }}"

- name: Check that at least one etcd member is healthy
  assert:
    that: etcd_source != ''
    fail_msg: "No etcd member is healthy, so a snapshot might lack committed writes. Restore the quorum first: `kplay status` shows how."
  run_once: true

- name: Take a snapshot of the healthy etcd member
  include_tasks: snapshot.yml
  when: inventory_hostname == etcd_source
