# Exposes applications at one virtual IP (VIP). See docs/guides/platform/ingress.md.
- name: Configure the ingress controller
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: ingress
      when: "'ingress' in platform_managed_parts"

- name: Configure the ingress VIP
  hosts: "{{ 'ingresses' if groups['ingresses'] | default([]) else 'masters' }}"
  gather_facts: false
  serial: 1
  roles:
    - platform
  tasks:
    - name: Configure the ingress load balancer
      include_role:
        name: ingress
        tasks_from: balancer
      vars:
        ingress_balancer_tasks: main
      when: "'ingress' in platform_parts"

- name: Clean up former ingress hosts
  hosts: masters:nodes
  gather_facts: false
  roles:
    - platform
  tasks:
    - name: Remove the ingress load balancer from former ingress hosts
      include_role:
        name: ingress
        tasks_from: remove-balancer
      when: "'ingress' in platform_managed_parts"
