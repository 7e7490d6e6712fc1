# Takes nodes out of service: cordons them, and evicts what runs there, one node at a time.
#   kplay run drain.yaml -e node=n4        or --limit n4,n5
- name: drain
  hosts: "{{ node | default('masters:nodes') }}"
  gather_facts: false
  serial: 1
  tasks:
    - name: make sure that somebody named the nodes
      include_role:
        name: cordon
        tasks_from: require-nodes

    - name: find the API
      include_role:
        name: cluster
        tasks_from: api

    - name: drain
      include_role:
        name: cordon
        tasks_from: drain
