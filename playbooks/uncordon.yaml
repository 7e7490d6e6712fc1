# Uncordons nodes that kplay has cordoned or drained. A node that was cordoned by other means stays cordoned, unless uncordon_force=true.
#   kplay run uncordon.yaml -e node=n4        or --limit n4,n5
- name: Uncordon the nodes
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

    - name: Uncordon the node
      include_role:
        name: cordon
        tasks_from: uncordon
