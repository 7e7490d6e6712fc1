# Is the cluster that runs here the one that was founded from this inventory? Asks, and changes nothing.
- name: ask who the members are
  include_tasks: membership.yml
  vars:
    etcd_source: "{{ inventory_hostname }}"

- name: refuse another cluster
  assert:
    that: etcd_told.cluster_id == etcd_founded
    fail_msg: >-
      etcd on {{ inventory_hostname }} is cluster {{ etcd_told.cluster_id }}, but {{ 'nothing says which one was founded' if etcd_founded == '' else 'the one that was
      founded is ' ~ etcd_founded }} ({{ etcd_record }}). Nothing was changed. If it is meant: -e cluster_id={{ etcd_told.cluster_id }}
  vars:
    etcd_founded: "{{ cluster_id | default(lookup('file', etcd_record, errors='ignore') or '') }}"
