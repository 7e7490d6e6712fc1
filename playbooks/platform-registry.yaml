# Runs an HA image registry behind a VIP on the hosts of [registries]. It needs no cluster. See docs/guides/platform/registry.md.
- name: Validate the registry settings
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Validate the registry settings in the inventory
      include_role:
        name: registry
        tasks_from: validate
      when: "'registry' in platform_parts | default([])"

- name: Prepare the registry hosts
  hosts: &registries "{{ 'registries' if 'registries' in groups else '!all' }}"
  gather_facts: false
  any_errors_fatal: true
  guard: none
  tasks:
    - name: Prepare the registry hosts and start stopped registries
      include_role:
        name: registry
      when: "'registry' in platform_parts | default([])"

- name: Configure the registry clients
  hosts: &clients "{{ ['registries', 'registry_clients', 'cephs', 'etcds', 'masters', 'nodes'] | select('in', groups) | join(':') or '!all' }}"
  gather_facts: false
  tasks:
    - name: Trust the registry's CA
      include_role:
        name: registry
        tasks_from: trust
      when: "'registry' in platform_parts | default([])"

- name: Update running registries
  hosts: *registries
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  guard: none
  tasks:
    - name: Update the registry on this host
      include_role:
        name: registry
        tasks_from: instance
      when: registry_is_serving | default(false)

- name: Remove unused registries
  hosts: *clients
  gather_facts: false
  any_errors_fatal: true
  guard: none
  tasks:
    - name: Remove the registry from hosts that left [registries]
      include_role:
        name: registry
        tasks_from: remove
      when: "'registry' in platform_parts | default([]) and 'registries' not in group_names and ansible_limit is not defined"

    - name: Remove the registry and its images
      include_role:
        name: registry
        tasks_from: absent
      when: "'registry' in (remove | default('')).split(',')"
