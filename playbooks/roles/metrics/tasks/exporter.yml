- name: Create the monitoring directories
  file:
    path: "{{ item }}"
    state: directory
    mode: '0755'
  loop: ["{{ metrics_dir }}", "{{ metrics_data }}", "{{ metrics_textfiles }}"]

- name: Write the monitoring credentials for curl
  copy:
    content: "user = {{ ('kplay:' ~ metrics_password) | to_json }}\n"
    dest: "{{ metrics_dir }}/login"
    mode: '0600'
  no_log: true

- name: Install the node-exporter service
  include_tasks: unit.yml
  vars:
    metrics_name: node-exporter
    component_host: true
    component_directives: [User=nobody, NoNewPrivileges=yes, MemoryMax=256M]
    component_command: "{{ lookup('template', 'node-exporter.j2').split() }}"

- name: Wait until node-exporter responds
  uri:
    url: http://{{ node_address }}:{{ metrics_exporter_port }}/
    use_proxy: false
  register: metrics_exporter
  until: metrics_exporter.status == 200
  retries: 30
  delay: 1
  when: not ansible_check_mode
