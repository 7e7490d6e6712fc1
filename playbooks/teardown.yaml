# Saves a last snapshot, then removes the cluster from all of its hosts. Docker, containerd and the CAs on the controller are kept.
#   kplay run teardown.yaml -e cluster=NAME        add -e backup=none to skip the snapshot
- name: Confirm the teardown
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Find the cluster's components on the host
      include_role:
        name: wipe
        tasks_from: inspect

    - name: Check that the teardown is confirmed
      include_role:
        name: wipe
        tasks_from: confirm

- name: Save a last snapshot
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: Check the etcd cluster ID
      include_role:
        name: etcd
        tasks_from: check-cluster-id
      when: wipe_has_etcd

    - name: Back up etcd before the teardown
      include_role:
        name: etcd
        tasks_from: backup
      when: backup | default('') != 'none' and wipe_has_etcd

- name: Wipe the hosts
  hosts: etcds:masters:nodes
  gather_facts: false
  tasks:
    - name: Wipe the host
      include_role:
        name: wipe
