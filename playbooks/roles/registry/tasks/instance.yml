# All components of one registry host.
- name: Configure the registry server
  import_tasks: server.yml

# After the registry server, so that the cache keeps no entries of a previous storage backend.
- name: Configure the registry's Redis cache
  import_tasks: redis.yml

- name: Configure the registry's load balancer
  import_tasks: balancer.yml

# Last, because a mirror starts only while its upstream responds.
- name: Configure the pull-through mirrors
  include_tasks: mirror.yml
  loop: "{{ registry_mirrors | list }}"
  loop_control:
    loop_var: registry_mirrored
  vars:
    registry_component: mirror-{{ registry_prefixes[registry_mirrored] }}-registry

- name: Remove the mirrors that are no longer listed
  include_tasks: remove.yml
  loop: "{{ registry_facts | select('match', 'mirror-') | difference(registry_mirror_components) }}"
  loop_control:
    loop_var: registry_removed_component
