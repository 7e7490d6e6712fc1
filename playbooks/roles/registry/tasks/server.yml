- name: Compute the registry's new configuration
  template: &config
    src: registry.yml.j2
    dest: "{{ registry_dir }}/kplay-registry.yml"
    mode: '0600'
  vars: &server
    registry_component: kplay-registry
  check_mode: true
  diff: false
  register: registry_new_config
  changed_when: false

- name: Read the checksum of the registry's current configuration
  stat:
    path: "{{ registry_dir }}/kplay-registry.yml"
  register: registry_old_config

- name: Check that another registry serves during the restart
  shell: |
    curl --silent --fail --noproxy '*' --retry 15 --retry-delay 1 {{ registry_status }}/others ||
      { echo 'no other registry is serving: start one first, or run again without --limit' >&2; exit 1; }
  changed_when: false
  check_mode: false
  when: >-
    registry_is_serving and registry_hosts | length > 1 and registry_new_config.checksum != registry_old_config.stat.checksum | default('')

- name: Write the registry's configuration
  template: *config
  vars: *server
  diff: false

- name: Install the registry's start script
  copy:
    src: serve.sh
    dest: "{{ registry_dir }}/serve.sh"
    mode: '0644'

- name: Run the registry server
  include_tasks: run-component.yml
  vars:
    component_name: kplay-registry
    component_image: "{{ registry_image }}"
    component_reads: ["{{ registry_dir }}", /etc/ssl/certs]
    component_writes: "{{ [registry_sockets, registry_volume] | select | list }}"
    component_env: "{{ registry_env }}"
    component_command: >-
      {{ ['/bin/sh', registry_dir ~ '/serve.sh', registry_dir ~ '/kplay-registry.yml'] + ([registry_volume_mark] if registry_volume
      else []) }}
    component_stop_seconds: "{{ registry_drain_seconds | int + 5 }}"
    component_config: "{{ registry_new_config.checksum }}"

# A 404 for a nonexistent image proves that the storage backend responds.
- name: Wait until the registry can read its storage
  uri:
    url: http://registry/v2/kplay/manifests/none
    unix_socket: "{{ registry_sockets }}/kplay-registry"
    use_proxy: false
    status_code: [404]
    timeout: 10
  register: registry_response
  until: registry_response is succeeded
  retries: 30
  delay: 1

- name: Record the registry's storage backend and endpoint
  copy:
    content: "store {{ registry_store }}\nendpoint {{ registry_endpoint }}\n"
    dest: "{{ registry_dir }}/served"
    mode: '0644'
