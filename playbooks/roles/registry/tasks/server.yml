- name: see whether the registry is to be restarted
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

- name: see what it has read
  stat:
    path: "{{ registry_dir }}/kplay-registry.yml"
  register: registry_old_config

- name: refuse to restart the last one that serves
  shell: |
    curl --silent --fail --noproxy '*' --retry 15 --retry-delay 1 {{ registry_status }}/others ||
      { echo 'no other registry serves: bring one back first' >&2; exit 1; }
  changed_when: false
  check_mode: false
  when: registry_is_serving and registry_hosts | length > 1 and registry_new_config.checksum != registry_old_config.stat.checksum | default('')

- name: write what the registry reads
  template: *config
  vars: *server
  diff: false

- name: write what starts it
  copy:
    src: serve.sh
    dest: "{{ registry_dir }}/serve.sh"
    mode: '0644'

- name: run the registry
  include_tasks: run-component.yml
  vars:
    component_name: kplay-registry
    component_image: "{{ registry_image }}"
    component_reads: ["{{ registry_dir }}", /etc/ssl/certs]
    component_writes: "{{ [registry_sockets, registry_volume] | select | list }}"
    component_env: "{{ registry_env }}"
    component_command: "{{ ['/bin/sh', registry_dir ~ '/serve.sh', registry_dir ~ '/kplay-registry.yml'] + ([registry_volume_mark] if registry_volume else []) }}"
    component_stop_seconds: "{{ registry_drain_seconds | int + 5 }}"
    component_config: "{{ registry_new_config.checksum }}"

# Only the store can tell that there is no such image.
- name: wait until it reads its store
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

- name: remember where the images are
  copy:
    content: "store {{ registry_store }}\nendpoint {{ registry_endpoint }}\n"
    dest: "{{ registry_dir }}/served"
    mode: '0644'
