# Reboots hosts, one at a time: drained, with the permits of all that goes down with it, and the next one only when this one is back in health.
#   kplay run reboot.yaml                        every host of the cluster
#   kplay run reboot.yaml -e node=n4             or --limit n4,n5
- name: reboot
  hosts: "{{ node | default('etcds:masters:nodes') }}"
  gather_facts: false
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
        when: inventory_hostname in groups['masters'] + groups['nodes'] | default([])
      - name: Ceph has recovered
        include_role:
          name: ceph
          tasks_from: host
        vars:
          ceph_state: recovered
        when: "'cephs' in group_names"
  tasks:
    - name: find the API
      include_role:
        name: cluster
        tasks_from: api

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
      when: inventory_hostname in groups['masters'] + groups['nodes'] | default([])

    # The API that was found may be this host's own.
    - name: take it down and wait for it
      guard: etcd_quorum, apiserver, node_drained
      block:
        - name: reboot
          reboot:
            reboot_timeout: 300

    - name: find the API again
      include_role:
        name: cluster
        tasks_from: api

    - name: give it back
      include_role:
        name: cordon
        tasks_from: uncordon
      when: inventory_hostname in groups['masters'] + groups['nodes'] | default([])
