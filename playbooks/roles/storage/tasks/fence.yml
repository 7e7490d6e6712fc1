# The unreachable host storage_lost may be partitioned and still writing. Its pods are released only after it is fenced.
- name: Discover the Ceph cluster
  include_role:
    name: ceph
    tasks_from: discover
    public: true
  vars:
    ceph_skipped_hosts: ["{{ storage_lost }}"]

- name: Check that the lost host can be fenced
  assert:
    that: ceph_admin_host != '' or powered_off | default('') == storage_lost
    fail_msg: >-
      Cannot fence {{ storage_lost }}, which may still be writing:
      {{ 'no other host of [cephs] is reachable' if storage_is_managed else 'kplay does not manage this Ceph cluster' }}. Power it off,
      then confirm with -e powered_off={{ storage_lost }}
    quiet: true

- name: Fence the lost host from Ceph
  command:
    cmd: "{{ ceph_shell }} {{ ceph_timeout | int }} {{ ('node.' ~ storage_lost_node) | quote }}"
    stdin: "{{ lookup('file', 'fence.sh') }}"
  delegate_to: "{{ ceph_admin_host or inventory_hostname }}"
  register: storage_fenced
  changed_when: storage_fenced.stdout != ''
  when: ceph_admin_host != ''
  guard: none
