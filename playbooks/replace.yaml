# Replaces any dead or reinstalled host in all of its roles: etcd member, control plane node, worker.
#   kplay run replace.yaml -e lost=h1            under the same name
#   kplay run replace.yaml -e lost=h1 -e by=h7   with another host, which takes its place in the inventory
- name: Check the replacement
  hosts: "{{ replace_by or 'all' }}"
  gather_facts: false
  any_errors_fatal: true
  vars: &vars
    replace_by: "{{ by | default(lost) | default('') }}"
    replace_changes_name: "{{ replace_by != lost | default('') }}"
  tasks:
    - name: Check that the lost host and its replacement are specified
      assert:
        that: lost is defined and replace_by in groups['all'] and (not replace_changes_name or lost not in groups['all'])
        fail_msg: >-
          Specify the lost host with -e lost=HOST. If its replacement has another name, add -e by=HOST, and list the replacement in the
          inventory instead of the lost host, in the same groups.
      run_once: true

    # scale-out.yaml repeats these checks, but only after the old member is removed.
    - name: Check that the cluster runs the inventory's version
      include_role:
        name: cluster
        tasks_from: check-join-version

    - name: Check that the host can join the cluster
      include_role:
        name: preflight
      vars:
        preflight_may_bootstrap: false

    - name: Check that this controller has the cluster's CAs
      include_role:
        name: pki
        tasks_from: checks

    - name: Check that the lost node is dead
      include_role:
        name: node
        tasks_from: check-dead
      vars:
        node_lost: "{{ lost }}"
      when: replace_changes_name

- name: Remove the lost etcd member
  hosts: "etcds,!{{ replace_by or 'all' }}"
  any_errors_fatal: true
  vars: *vars
  tasks:
    - name: Remove the lost host from etcd
      when: replace_by in groups['etcds']
      block:
        - name: Check that the etcd member can be replaced
          include_role:
            name: etcd
            tasks_from: check-replace
          vars:
            etcd_lost: "{{ lost }}"
            etcd_forced: "{{ not replace_changes_name }}"

        - name: Remove the etcd member if it is unhealthy
          when: replace_is_dead and inventory_hostname == ansible_play_hosts[0]
          block:
            - name: Save an etcd snapshot before the first change
              include_role:
                name: etcd
                tasks_from: snapshot

            - name: Remove the lost member from the etcd cluster
              include_role:
                name: etcd
                tasks_from: membership
              vars:
                etcd_member_state: absent
                etcd_name: "{{ lost }}"
                etcd_peer_host: "{{ hostvars[lost].node_address | default(hostvars[lost].ansible_host) | default(lost) }}"
                etcd_source: "{{ inventory_hostname }}"
      vars:
        # A healthy member stays: an interrupted run may have replaced it already.
        replace_is_dead: "{{ etcd_membership.members | selectattr('name', 'equalto', lost) | rejectattr('healthy') | list | length > 0 }}"

- name: Delete the lost node
  hosts: "{{ replace_by or 'all' }}"
  gather_facts: false
  vars: *vars
  tasks:
    # Deleting the Node deletes its pods, and their volumes are then attached to other nodes.
    - name: Block the lost node's access to Ceph volumes
      include_role:
        name: storage
        tasks_from: fence
      vars:
        storage_lost: "{{ lost }}"
      when: replace_changes_name and 'storage' in platform_parts | default([])

    - name: Delete the Node of the lost host
      k8s:
        state: absent
        kind: Node
        name: "{{ lost }}"
        wait: true
      delegate_to: "{{ cluster_master }}"
      when: replace_changes_name

- import_playbook: scale-out.yaml
  vars:
    new: "{{ by | default(lost) | default('all') }}"
    etcd_replace_data: true
