# Part of upgrade.yaml. Upgrades etcd to etcd_version, one member at a time, followers before the leader.
# Until the last member is upgraded, you can roll back by running this playbook with the previous etcd_version.
- name: Prepare the etcd upgrade
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: Check that etcd can be upgraded
      include_role:
        name: etcd
        tasks_from: prepare-upgrade

    - name: Download the new etcd before any member restarts
      include_role:
        name: etcd
        tasks_from: download-upgrade

    - name: Save an etcd snapshot before the first change
      include_role:
        name: etcd
        tasks_from: snapshot
      when: etcd_needs_upgrade and inventory_hostname == ansible_play_hosts[0]

# The graceful shutdown of each etcd member takes seven seconds, in which the workers can pull their image.
- name: Start the workers' download
  hosts: masters:nodes
  gather_facts: false
  tasks:
    - name: Start downloading the node components
      include_role:
        name: node
        tasks_from: start-download
      when: ansible_limit | default('') != 'etcds' and groups['masters'] | default([]) | intersect(ansible_play_hosts) | length > 0

- name: Upgrade the etcd followers
  hosts: etcds
  gather_facts: false
  rolling:
    gate:
      - name: Check that the etcd member is healthy
        include_role:
          name: etcd
          tasks_from: healthy
        when: inventory_hostname != etcd_leader
    rollback:
      - name: Roll back the etcd member
        include_role:
          name: etcd
          tasks_from: member
        vars:
          etcd_image: "{{ etcd_image_before }}"
  tasks:
    - name: Upgrade the etcd follower
      include_role:
        name: etcd
      when: inventory_hostname != etcd_leader

    - name: Verify the etcd member's version
      include_role:
        name: etcd
        tasks_from: verify-version
      when: inventory_hostname != etcd_leader and not ansible_check_mode

# Upgrading the last member raises the cluster version, which cannot be undone, so this play has no rollback.
- name: Upgrade the etcd leader
  hosts: etcds
  gather_facts: false
  rolling:
    gate:
      - name: Check that the etcd member is healthy
        include_role:
          name: etcd
          tasks_from: healthy
        when: inventory_hostname == etcd_leader
  tasks:
    - name: Upgrade the etcd leader
      include_role:
        name: etcd
      when: inventory_hostname == etcd_leader
