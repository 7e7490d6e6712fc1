# Registries on the hosts of [registries], behind one address; they need no cluster. docs/guides/platform/registry.md
- name: make sure that there can be a registry
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: look at the inventory
      include_role:
        name: registry
        tasks_from: validate
      when: "'registry' in platform_parts | default([])"

- name: registries, as far as no client notices
  hosts: &registries "{{ 'registries' if 'registries' in groups else '!all' }}"
  gather_facts: false
  any_errors_fatal: true
  guard: none
  tasks:
    - name: prepare all, and start those that serve nobody
      include_role:
        name: registry
      when: "'registry' in platform_parts | default([])"

- name: clients of the registry
  hosts: &clients "{{ ['registries', 'registry_clients', 'etcds', 'masters', 'nodes'] | select('in', groups) | join(':') or '!all' }}"
  gather_facts: false
  tasks:
    - name: trust it
      include_role:
        name: registry
        tasks_from: trust
      when: "'registry' in platform_parts | default([])"

- name: registries that serve, one at a time
  hosts: *registries
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  guard: none
  tasks:
    - name: keep it
      include_role:
        name: registry
        tasks_from: instance
      when: registry_is_serving | default(false)

- name: registries that are wanted no more
  hosts: *clients
  gather_facts: false
  any_errors_fatal: true
  guard: none
  tasks:
    - name: take it off hosts that have left the group
      include_role:
        name: registry
        tasks_from: remove
      when: "'registry' in platform_parts | default([]) and 'registries' not in group_names and ansible_limit is not defined"

    - name: remove all of it
      include_role:
        name: registry
        tasks_from: absent
      when: "'registry' in (remove | default('')).split(',')"
