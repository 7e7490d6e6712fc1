# The host storage_lost, which is not heard of, may be cut off and still write. Its pods are given up only when it cannot.
- name: know Ceph
  include_role:
    name: ceph
    tasks_from: discover
    public: true
  vars:
    ceph_skipped_hosts: ["{{ storage_lost }}"]

- name: refuse where nobody can shut it out
  assert:
    that: ceph_admin_host != '' or powered_off | default('') == storage_lost
    fail_msg: >-
      {{ 'no other host of [cephs] answers' if storage_is_managed else 'this Ceph is not run by kplay' }}, so {{ storage_lost }} cannot be shut out of it and may
      still write. Switch it off, and say so: -e powered_off={{ storage_lost }}
    quiet: true

- name: shut it out of Ceph
  command:
    cmd: "{{ ceph_shell }} {{ ceph_timeout | int }} {{ ('node.' ~ storage_lost_node) | quote }}"
    stdin: "{{ lookup('file', 'fence.sh') }}"
  delegate_to: "{{ ceph_admin_host or inventory_hostname }}"
  register: storage_fenced
  changed_when: storage_fenced.stdout != ''
  when: ceph_admin_host != ''
  guard: none
