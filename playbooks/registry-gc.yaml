# Deletes the images that registry_keep lets go, and frees what no image needs. Pulls go on; pushes are refused meanwhile. docs/guides/platform/registry.md
#   kplay run registry-gc.yaml --check        tells which images would go
#   kplay run registry-gc.yaml
- name: collect the registry's garbage
  hosts: "{{ ['registries', 'registry_clients', 'etcds', 'masters', 'nodes'] | select('in', groups) | join(':') or 'all' }}"
  gather_facts: false
  any_errors_fatal: true
  guard: none
  tasks:
    - name: collect it
      include_role:
        name: registry
        tasks_from: gc
