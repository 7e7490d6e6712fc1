# Makes nodes what they were before kplay cordoned or drained them; one that an operator had cordoned stays so (-e uncordon_force=true).
#   kplay run uncordon.yaml -e node=n4        or --limit n4,n5
- name: uncordon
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

    - name: uncordon
      include_role:
        name: cordon
        tasks_from: uncordon
