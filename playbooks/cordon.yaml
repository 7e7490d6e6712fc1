# Marks nodes as unschedulable. Running pods are not evicted.
#   kplay run cordon.yaml -e node=n4        or --limit n4,n5
- name: Cordon the nodes
  hosts: "{{ node | default('masters:nodes') }}"
  gather_facts: false
  tasks:
    - name: Check that the nodes were selected explicitly
      include_role:
        name: cordon
        tasks_from: require-nodes

    - name: Find an API server that is ready
      include_role:
        name: cluster
        tasks_from: api

    - name: Cordon the node
      include_role:
        name: cordon
        tasks_from: cordon
