# Applies your own roles: those in each host's machine_roles, in that order.
#   kplay run machine-roles.yaml
#   kplay run machine-roles.yaml -e on=h4,h5
- name: Apply the machine roles
  hosts: "{{ on | default('all') }}"
  gather_facts: false
  tasks:
    - name: Gather facts for the machine roles
      setup:
      when: machine_roles is defined

    - name: Apply the roles in machine_roles
      include_role:
        name: "{{ machine_role }}"
      loop: "{{ machine_roles | default([]) }}"
      loop_control:
        loop_var: machine_role
