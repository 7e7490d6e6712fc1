# All that one host runs.
- name: serve the store
  import_tasks: server.yml

# After the registry: it must not remember what another store had.
- name: cache
  import_tasks: redis.yml

- name: take requests
  import_tasks: balancer.yml

# Last: a mirror starts only while its origin answers.
- name: mirror
  include_tasks: mirror.yml
  loop: "{{ registry_mirrors | list }}"
  loop_control:
    loop_var: registry_mirrored
  vars:
    registry_component: mirror-{{ registry_prefixes[registry_mirrored] }}-registry

- name: give up mirrors that are wanted no more
  include_tasks: remove.yml
  loop: "{{ registry_facts | select('match', 'mirror-') | difference(registry_mirror_components) }}"
  loop_control:
    loop_var: registry_removed_component
