# A registry in mirror mode accepts no pushes and cannot share storage. So each mirror is a separate process with a local cache.
- name: Write the configuration of the {{ registry_mirrored }} mirror
  template:
    src: registry.yml.j2
    dest: "{{ registry_dir }}/{{ registry_component }}.yml"
    mode: '0600'
  diff: false
  register: registry_written

- name: Create the cache directory of the {{ registry_mirrored }} mirror
  file:
    path: "{{ registry_state }}/{{ registry_component }}"
    state: directory
    mode: '0700'

- name: Run the {{ registry_mirrored }} mirror
  include_tasks: run-component.yml
  vars:
    component_name: "{{ registry_component }}"
    component_image: "{{ registry_image }}"
    component_reads: ["{{ registry_dir }}/{{ registry_component }}.yml", /etc/ssl/certs]
    component_writes: ["{{ registry_sockets }}", "{{ registry_state }}/{{ registry_component }}"]
    component_env: "{{ registry_env }}"
    component_command: ["{{ kube_programs.registry }}", serve, "{{ registry_dir }}/{{ registry_component }}.yml"]
    component_stop_seconds: "{{ registry_drain_seconds | int + 5 }}"
    component_config: "{{ registry_written.checksum }}"

- name: Wait until the {{ registry_mirrored }} mirror responds
  uri:
    url: http://registry/
    unix_socket: "{{ registry_sockets }}/{{ registry_component }}"
    use_proxy: false
  register: registry_response
  until: registry_response is succeeded
  retries: 30
  delay: 1
