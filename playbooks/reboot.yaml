# Reboots hosts, one at a time. Each host is drained and holds the permits for all of its components. The next host
# starts when the previous one is healthy.
#   kplay run reboot.yaml                        every host of the cluster
#   kplay run reboot.yaml -e node=n4             or --limit n4,n5
- name: Reboot the hosts
  hosts: "{{ node | default('etcds:masters:nodes') }}"
  gather_facts: false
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
        when: "'masters' in group_names or 'nodes' in group_names"
      - name: Wait until Ceph has recovered
        include_role:
          name: ceph
          tasks_from: host
        vars:
          ceph_state: recovered
        when: "'cephs' in group_names"
  tasks:
    - name: Find an API server that is ready
      include_role:
        name: cluster
        tasks_from: api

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
      when: "'masters' in group_names or 'nodes' in group_names"

    # The API server that was found above may be on this host, so it is looked up again after the reboot.
    - name: Reboot the host under its guards
      guard: etcd_quorum, apiserver, node_drained
      block:
        - name: Reboot the host
          reboot:
            reboot_timeout: 300

    - name: Find an API server that is ready after the reboot
      include_role:
        name: cluster
        tasks_from: api

    - name: Uncordon the node
      include_role:
        name: cordon
        tasks_from: uncordon
      when: "'masters' in group_names or 'nodes' in group_names"
