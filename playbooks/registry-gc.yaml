# Deletes the images that registry_keep does not retain, and frees unreferenced layers. Pulls continue; pushes are blocked meanwhile.
# See docs/guides/platform/registry.md.
#   kplay run registry-gc.yaml --check        lists the images that would be deleted
#   kplay run registry-gc.yaml
- name: Collect registry garbage
  hosts: "{{ ['registries', 'registry_clients', 'etcds', 'masters', 'nodes'] | select('in', groups) | join(':') or 'all' }}"
  gather_facts: false
  any_errors_fatal: true
  guard: none
  tasks:
    - name: Delete old images and unreferenced layers
      include_role:
        name: registry
        tasks_from: gc
