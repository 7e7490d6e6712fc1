# Takes a cluster down and off all of its hosts, after a last snapshot. Docker, containerd and the authorities on the controller stay.
#   kplay run teardown.yaml -e cluster=<its name>        and -e backup=none where no snapshot is wanted
- name: make sure that this cluster is meant
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: see what there is
      include_role:
        name: wipe
        tasks_from: inspect

    - name: refuse a cluster that nobody named
      include_role:
        name: wipe
        tasks_from: confirm

- name: keep what it knows
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: ask which cluster it is
      include_role:
        name: etcd
        tasks_from: check-cluster-id
      when: wipe_has_etcd

    - name: back it up
      include_role:
        name: etcd
        tasks_from: backup
      when: backup | default('') != 'none' and wipe_has_etcd

- name: take it down
  hosts: etcds:masters:nodes
  gather_facts: false
  tasks:
    - name: wipe
      include_role:
        name: wipe
