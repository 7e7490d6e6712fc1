# Is the cluster that runs here the one that was founded from this inventory? Asks, and changes nothing.
- name: ask who the members are
  include_tasks: membership.yml
  vars:
    etcd_source: "{{ inventory_hostname }}"

- name: refuse another cluster
  assert:
    that: etcd_membership.cluster_id == etcd_expected_id
    fail_msg: >-
      etcd on {{ inventory_hostname }} is cluster {{ etcd_membership.cluster_id }}, but {{ 'nothing says which one was founded' if etcd_expected_id == '' else 'the one that was
      founded is ' ~ etcd_expected_id }} ({{ etcd_record }}). Nothing was changed. If it is meant: -e cluster_id={{ etcd_membership.cluster_id }}
  vars:
    etcd_expected_id: "{{ cluster_id | default(lookup('file', etcd_record, errors='ignore') or '') }}"
