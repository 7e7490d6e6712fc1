# One address at which applications are reached: docs/guides/platform/ingress.md.
- name: ingress
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: ingress
      when: "'ingress' in platform_managed_parts"

- name: the address of the ingress
  hosts: "{{ 'ingresses' if groups['ingresses'] | default([]) else 'masters' }}"
  gather_facts: false
  serial: 1
  roles:
    - platform
  tasks:
    - name: balance
      include_role:
        name: ingress
        tasks_from: balancer
      vars:
        ingress_balancer_tasks: main
      when: "'ingress' in platform_parts"

- name: hosts that are no ingress any more
  hosts: masters:nodes
  gather_facts: false
  roles:
    - platform
  tasks:
    - name: leave nothing
      include_role:
        name: ingress
        tasks_from: remove-balancer
      when: "'ingress' in platform_managed_parts"
