# Sets ceph_host_states for all reachable hosts, regardless of --limit. Control plane nodes report which Ceph cluster they mount.
- name: Inspect the hosts for an existing Ceph cluster
  guard: none
  script: inspect.sh {{ ceph_data }} {{ ceph_dir }}/ceph.conf {{ kube_cephfs_dir }}/ceph.conf
  delegate_to: "{{ item }}"
  loop: "{{ (ceph_hosts + groups['masters']) | unique | difference(ceph_skipped_hosts | default([])) }}"
  run_once: true
  register: ceph_probes
  changed_when: false
  ignore_unreachable: true
  check_mode: false

- name: Record the Ceph state of each host
  set_fact:
    ceph_host_states: >-
      {{ dict(ceph_reachable_probes | map(attribute='item') | zip(ceph_reachable_probes | map(attribute='stdout') | map('from_yaml'))) }}
  vars:
    ceph_reachable_probes: "{{ ceph_probes.results | selectattr('rc', 'defined') }}"
  run_once: true
