# Upgrades packages, the container runtime and the kernel, host by host: drained, with the permits of all that goes down with it, and the next one only
# when this one is back in health. Hosts that have nothing to upgrade are left alone.
#   kplay run patch.yaml                         every host of the cluster
#   kplay run patch.yaml -e node=n4              or --limit n4,n5
#   kplay run patch.yaml -e reboot=always        or never; else where a new kernel waits
- name: patch
  hosts: "{{ node | default('etcds:masters:nodes') }}"
  gather_facts: false
  vars:
    # Who cordons, as the Node says: one that somebody else has drained stays so.
    cordon_owner: patch.yaml
    patch_is_due: "{{ runtime_outdated | length > 0 or patch_reboots }}"
    patch_reboots: "{{ reboot | default('') != 'never' and (reboot | default('') == 'always' or runtime_needs_reboot) }}"
    patch_has_node: "{{ inventory_hostname in groups['masters'] + groups['nodes'] | default([]) }}"
  rolling:
    gate:
      - name: the master is healthy
        include_role:
          name: masters
          tasks_from: healthy
        when: inventory_hostname in groups['masters']
      - name: the node is healthy
        include_role:
          name: node
          tasks_from: healthy
        when: patch_has_node
      - name: Ceph has recovered
        include_role:
          name: ceph
          tasks_from: host
        vars:
          ceph_state: recovered
        when: "'cephs' in group_names"
  tasks:
    - name: see what there is to upgrade
      include_role:
        name: runtime
        tasks_from: find-updates

    # An upgrade takes packages off hold, and the run may have been cut off before they were held again.
    - name: keep the runtime from being restarted by its own upgrade
      include_role:
        name: runtime
        tasks_from: hold-packages
      when: runtime_hold | default(true) | bool

    - name: find the API
      include_role:
        name: cluster
        tasks_from: api

    - name: patch the host
      when: patch_is_due
      block:
        - name: wait until Ceph can spare it
          include_role:
            name: ceph
            tasks_from: host
          vars:
            ceph_state: spare
          when: "'cephs' in group_names"

        - name: drain it
          include_role:
            name: cordon
            tasks_from: drain
          when: patch_has_node

        - name: take it down and wait for it
          guard: etcd_quorum, apiserver, node_drained
          block:
            - name: upgrade its packages
              include_role:
                name: runtime
                tasks_from: upgrade-packages
              when: runtime_outdated | length > 0

            - name: reboot
              reboot:
                reboot_timeout: 300
              when: patch_reboots

    - name: find the API again
      include_role:
        name: cluster
        tasks_from: api

    - name: see who has cordoned it
      k8s_info:
        kind: Node
        name: "{{ node_name | default(inventory_hostname) }}"
      delegate_to: "{{ cluster_master }}"
      register: patch_node
      when: patch_has_node

    # Also where a run was cut off before it could.
    - name: give it back
      include_role:
        name: cordon
        tasks_from: uncordon
      when: patch_has_node and patch_owner == cordon_owner
      vars:
        patch_owner: "{{ (patch_node.resources | map(attribute='metadata.annotations') | first | default({}))['kplay.dev/cordon-owner'] | default('') }}"
