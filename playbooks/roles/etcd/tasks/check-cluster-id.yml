# Checks that the running cluster is the one that was bootstrapped from this inventory. Changes nothing.
- name: List the etcd members
  include_tasks: membership.yml
  vars:
    etcd_source: "{{ inventory_hostname }}"

- name: Check that etcd has the recorded cluster ID
  assert:
    that: etcd_membership.cluster_id == etcd_expected_id
    fail_msg: >-
      etcd on {{ inventory_hostname }} has the cluster ID {{ etcd_membership.cluster_id }}, but {{ 'no ID is recorded' if etcd_expected_id
      == '' else 'the expected ID is ' ~ etcd_expected_id }} ({{ etcd_record }}). To confirm that this is the right cluster, add -e
      cluster_id={{ etcd_membership.cluster_id }}. Nothing was changed.
  vars:
    etcd_expected_id: "{{ cluster_id | default(lookup('file', etcd_record, errors='ignore') or '') }}"
