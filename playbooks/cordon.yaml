# Keeps new pods off nodes; what runs there stays.
#   kplay run cordon.yaml -e node=n4        or --limit n4,n5
- name: cordon
  hosts: "{{ node | default('masters:nodes') }}"
  gather_facts: false
  tasks:
    - name: make sure that somebody named the nodes
      include_role:
        name: cordon
        tasks_from: require-nodes

    - name: find the API
      include_role:
        name: cluster
        tasks_from: api

    - name: cordon
      include_role:
        name: cordon
        tasks_from: cordon
