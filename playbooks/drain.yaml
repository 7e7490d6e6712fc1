# Takes nodes out of service, one at a time: cordons each node and evicts its pods.
#   kplay run drain.yaml -e node=n4        or --limit n4,n5
- name: Drain the nodes
  hosts: "{{ node | default('masters:nodes') }}"
  gather_facts: false
  serial: 1
  tasks:
    - name: Check that the nodes were selected explicitly
      include_role:
        name: cordon
        tasks_from: require-nodes

    - name: Find an API server that is ready
      include_role:
        name: cluster
        tasks_from: api

    - name: Drain the node
      include_role:
        name: cordon
        tasks_from: drain
