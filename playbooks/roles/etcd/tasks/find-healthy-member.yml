# etcd_source: a member that takes requests, and is none of etcd_excluded_hosts. Any of them will do, and none of them is needed.
- name: ask the members which one takes requests
  guard: none
  command: "{{ etcdctl }} endpoint health"
  delegate_to: "{{ item }}"
  loop: "{{ etcd_members | difference(etcd_excluded_hosts) }}"
  run_once: true
  register: etcd_sources
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  check_mode: false

- name: choose it
  set_fact:
    etcd_source: "{{ etcd_sources.results | selectattr('rc', 'defined') | selectattr('rc', 'eq', 0) | map(attribute='item') | first | default('') }}"
  run_once: true

- name: refuse where etcd agrees on nothing
  assert:
    that: etcd_source != ''
    fail_msg: >-
      no member of etcd on {{ etcd_members | difference(etcd_excluded_hosts) | join(', ') }} takes requests, so none can join or leave. Nothing was changed. Bring a
      quorum back first; where it is lost for good: kplay run etcd-restore.yaml
  run_once: true
  any_errors_fatal: true
