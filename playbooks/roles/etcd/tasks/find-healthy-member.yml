# Sets etcd_source to any healthy member that is not in etcd_excluded_hosts, so that no runbook depends on a particular member.
- name: Probe the health of the other etcd members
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

- name: Select a healthy etcd member
  set_fact:
    etcd_source: "{{ etcd_sources.results | selectattr('rc', 'defined') | selectattr('rc', 'eq', 0) | map(attribute='item') | first | default('') }}"
  run_once: true

- name: Check that at least one etcd member is healthy
  assert:
    that: etcd_source != ''
    fail_msg: >-
      No etcd member on {{ etcd_members | difference(etcd_excluded_hosts) | join(', ') }} is healthy, so members cannot join or leave.
      Restore the quorum first; if it is permanently lost, run etcd-restore.yaml. Nothing was changed.
  run_once: true
  any_errors_fatal: true
