- name: Write the configuration of the registry's Redis
  template:
    src: redis.conf.j2
    dest: "{{ registry_dir }}/redis.conf"
    mode: '0600'
  diff: false
  register: registry_written

- name: Run Redis for the registry
  include_tasks: run-component.yml
  vars:
    component_name: redis-registry
    component_image: "{{ registry_redis_image }}"
    component_reads: ["{{ registry_dir }}/redis.conf"]
    # A unit inherits the host's locale, and Redis 7.2 and later exit if the image lacks it.
    component_env: "{{ {'LC_ALL': 'C'} if kube_upstream else {} }}"
    component_command: [redis-server, "{{ registry_dir }}/redis.conf"]
    component_config: "{{ registry_written.checksum }}"
    registry_force_restart: "{{ registry_moved | default(false) | bool }}"
