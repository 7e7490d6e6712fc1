- name: ask every member for its health
  guard: none
  command: "{{ etcdctl }} endpoint health"
  register: etcd_health
  changed_when: false
  failed_when: false
  check_mode: false

- name: choose a healthy member
  set_fact:
    etcd_source: "{{ etcd_health_by_host | selectattr('1', 'eq', 0) | map('first') | first | default('') }}"
  vars:
    etcd_health_by_host: "{{ ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['etcd_health', 'rc'])) }}"

- name: refuse when no member is healthy
  assert:
    that: etcd_source != ''
    fail_msg: no member is healthy, so a snapshot would not be what the cluster agreed on
  run_once: true

- name: snapshot
  include_tasks: snapshot.yml
  when: inventory_hostname == etcd_source
