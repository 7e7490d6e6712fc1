# Upgrades packages, the container runtime and the kernel, one host at a time. Each host is drained and holds the permits for all of its
# components. The next host starts when the previous one is healthy. Hosts that are up to date are skipped.
#   kplay run patch.yaml                         every host of the cluster
#   kplay run patch.yaml -e node=n4              or --limit n4,n5
#   kplay run patch.yaml -e reboot=always        or never; by default, hosts with a new kernel reboot
- name: Patch the hosts
  hosts: "{{ node | default('etcds:masters:nodes') }}"
  gather_facts: false
  vars:
    # Recorded on the Node, so that a node that another user has cordoned stays cordoned.
    cordon_owner: patch.yaml
    patch_is_due: "{{ runtime_outdated | length > 0 or patch_reboots }}"
    patch_reboots: "{{ reboot | default('') != 'never' and (reboot | default('') == 'always' or runtime_needs_reboot) }}"
    patch_has_node: "{{ 'masters' in group_names or 'nodes' in group_names }}"
  rolling:
    gate:
      - name: Check that the control plane node is healthy
        include_role:
          name: masters
          tasks_from: healthy
        when: inventory_hostname in groups['masters']
      - name: Check that the node is healthy
        include_role:
          name: node
          tasks_from: healthy
        when: patch_has_node
      - name: Wait until Ceph has recovered
        include_role:
          name: ceph
          tasks_from: host
        vars:
          ceph_state: recovered
        when: "'cephs' in group_names"
  tasks:
    - name: Find the pending package upgrades
      include_role:
        name: runtime
        tasks_from: find-updates

    # An upgrade releases the hold on a package, and a previous run may have been interrupted before it restored the hold.
    - name: Hold the container runtime's packages
      include_role:
        name: runtime
        tasks_from: hold-packages
      when: runtime_hold | default(true) | bool

    - name: Find an API server that is ready
      include_role:
        name: cluster
        tasks_from: api

    - name: Patch the host
      when: patch_is_due
      block:
        - name: Wait until Ceph can tolerate the loss of the host
          include_role:
            name: ceph
            tasks_from: host
          vars:
            ceph_state: spare
          when: "'cephs' in group_names"

        - name: Drain the node
          include_role:
            name: cordon
            tasks_from: drain
          when: patch_has_node

        - name: Upgrade and reboot the host
          guard: etcd_quorum, apiserver, node_drained
          block:
            - name: Upgrade the host's packages
              include_role:
                name: runtime
                tasks_from: upgrade-packages
              when: runtime_outdated | length > 0

            - name: Reboot the host
              reboot:
                reboot_timeout: 300
              when: patch_reboots

    - name: Find an API server that is ready after the reboot
      include_role:
        name: cluster
        tasks_from: api

    - name: Get the owner of the node's cordon
      k8s_info:
        kind: Node
        name: "{{ node_name | default(inventory_hostname) }}"
      delegate_to: "{{ cluster_master }}"
      register: patch_node
      when: patch_has_node

    # This also uncordons a node that an interrupted run left cordoned.
    - name: Uncordon the node
      include_role:
        name: cordon
        tasks_from: uncordon
      when: patch_has_node and patch_owner == cordon_owner
      vars:
        patch_owner: "{{ (patch_node.resources | map(attribute='metadata.annotations') | first | default({}))['kplay.dev/cordon-owner'] | default('') }}"
