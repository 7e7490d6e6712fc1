# etcd to etcd_version. One member at a time, followers before the leader; a part of upgrade.yaml.
# Until the last member runs the new version you can go back: run this again with the old etcd_version.
- name: make sure that the cluster can be upgraded
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: ask the cluster
      include_role:
        name: etcd
        tasks_from: prepare-upgrade

    - name: Lock the artifacts of the new version
      include_role:
        name: artifacts
        tasks_from: lock
      when: kube_defaults | default(1) | int >= 2

    - name: pull the image everywhere, so that the gap is a restart and not a pull
      include_role:
        name: etcd
        tasks_from: pull

    - name: snapshot before anything is touched
      include_role:
        name: etcd
        tasks_from: snapshot
      when: etcd_needs_upgrade and inventory_hostname == ansible_play_hosts[0]

- name: upgrade the followers, one at a time
  hosts: etcds
  rolling:
    gate:
      - name: the member is healthy
        include_role:
          name: etcd
          tasks_from: healthy
        when: inventory_hostname != etcd_leader
    rollback:
      - name: go back to what ran before
        include_role:
          name: etcd
          tasks_from: member
        vars:
          etcd_image: "{{ etcd_image_before }}"
  tasks:
    - name: upgrade a follower
      include_role:
        name: etcd
      when: inventory_hostname != etcd_leader

    - name: make sure that it is what was asked for
      include_role:
        name: etcd
        tasks_from: verify-version
      when: inventory_hostname != etcd_leader and not ansible_check_mode

# With the last member the cluster's version rises, and there is no way back: so nothing is rolled back here.
- name: upgrade the leader last
  hosts: etcds
  rolling:
    gate:
      - name: the member is healthy
        include_role:
          name: etcd
          tasks_from: healthy
        when: inventory_hostname == etcd_leader
  tasks:
    - name: upgrade the leader
      include_role:
        name: etcd
      when: inventory_hostname == etcd_leader
