# A host that is dead, or was installed anew, is made what it was: a member of etcd, a master, a node. Which one it is makes no difference.
#   kplay run replace.yaml -e lost=h1            under its own name
#   kplay run replace.yaml -e lost=h1 -e by=h7   by another host, which the inventory has in its place
- name: make sure that the host can be replaced
  hosts: "{{ replace_by or 'all' }}"
  gather_facts: false
  any_errors_fatal: true
  vars: &vars
    replace_by: "{{ by | default(lost) | default('') }}"
    replace_changes_name: "{{ replace_by != lost | default('') }}"
  tasks:
    - name: refuse to guess
      assert:
        that: lost is defined and replace_by in groups['all'] and (not replace_changes_name or lost not in groups['all'])
        fail_msg: >-
          which host? -e lost=… names the one that is gone, and -e by=… the one that takes its place, where that has another name: the inventory has that one instead of
          the lost one, in the same groups
      run_once: true

    # scale-out.yaml checks the same, but only after the old member is gone.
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

    - name: refuse to replace a host that works by another one
      include_role:
        name: node
        tasks_from: check-dead
      vars:
        node_lost: "{{ lost }}"
      when: replace_changes_name

- name: take its member out of etcd
  hosts: "etcds,!{{ replace_by or 'all' }}"
  any_errors_fatal: true
  vars: *vars
  tasks:
    - name: take it out
      when: replace_by in groups['etcds']
      block:
        - name: ask the other members
          include_role:
            name: etcd
            tasks_from: check-replace
          vars:
            etcd_lost: "{{ lost }}"
            etcd_forced: "{{ not replace_changes_name }}"

        - name: remove what does not work
          when: replace_is_dead and inventory_hostname == ansible_play_hosts[0]
          block:
            - name: snapshot before anything is touched
              include_role:
                name: etcd
                tasks_from: snapshot

            - name: remove the member
              include_role:
                name: etcd
                tasks_from: membership
              vars:
                etcd_member_state: absent
                etcd_name: "{{ lost }}"
                etcd_peer_host: "{{ hostvars[lost].node_address | default(hostvars[lost].ansible_host) | default(lost) }}"
                etcd_source: "{{ inventory_hostname }}"
      vars:
        # One that is well, as after a run that was cut off, stays.
        replace_is_dead: "{{ etcd_membership.members | selectattr('name', 'equalto', lost) | rejectattr('healthy') | list | length > 0 }}"

- name: forget a Node that does not come back
  hosts: "{{ replace_by or 'all' }}"
  gather_facts: false
  vars: *vars
  tasks:
    # With the Node go its pods, and others get their volumes.
    - name: see that it writes to no volume
      include_role:
        name: storage
        tasks_from: fence
      vars:
        storage_lost: "{{ lost }}"
      when: replace_changes_name and 'storage' in platform_parts | default([])

    - name: delete it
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
