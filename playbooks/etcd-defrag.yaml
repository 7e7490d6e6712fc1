# Defragments the etcd members whose database is mostly free space: one at a time, and the leader last (docs/guides/cluster-health.md).
#   kplay run etcd-defrag.yaml
- name: Defragment etcd
  hosts: etcds
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Defragment the etcd members that need it
      include_role:
        name: etcd
        tasks_from: defrag
