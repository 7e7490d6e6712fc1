# A registry that mirrors takes no pushes and shares no store, so each mirror is a process, with a cache on this host.
- name: write what the mirror of {{ registry_mirrored }} reads
  template:
    src: registry.yml.j2
    dest: "{{ registry_dir }}/{{ registry_component }}.yml"
    mode: '0600'
  diff: false
  register: registry_written

- name: make a folder for its cache
  file:
    path: "{{ registry_state }}/{{ registry_component }}"
    state: directory
    mode: '0700'

- name: run the mirror
  include_tasks: run-component.yml
  vars:
    component_name: "{{ registry_component }}"
    component_image: "{{ registry_image }}"
    component_reads: ["{{ registry_dir }}/{{ registry_component }}.yml", /etc/ssl/certs]
    component_writes: ["{{ registry_sockets }}", "{{ registry_state }}/{{ registry_component }}"]
    component_env: "{{ registry_env }}"
    component_command: [registry, serve, "{{ registry_dir }}/{{ registry_component }}.yml"]
    component_stop_seconds: "{{ registry_drain_seconds | int + 5 }}"
    component_config: "{{ registry_written.checksum }}"

- name: wait until it has reached {{ registry_mirrored }}
  uri:
    url: http://registry/
    unix_socket: "{{ registry_sockets }}/{{ registry_component }}"
    use_proxy: false
  register: registry_response
  until: registry_response is succeeded
  retries: 30
  delay: 1
