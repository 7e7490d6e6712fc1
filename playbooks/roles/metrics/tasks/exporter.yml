- name: make the folders of metrics
  file:
    path: "{{ item }}"
    state: directory
    mode: '0755'
  loop: ["{{ metrics_dir }}", "{{ metrics_data }}", "{{ metrics_textfiles }}"]

- name: write the login, as curl reads it
  copy:
    content: "user = {{ ('kplay:' ~ metrics_password) | to_json }}\n"
    dest: "{{ metrics_dir }}/login"
    mode: '0600'
  no_log: true

- name: run node-exporter
  include_tasks: unit.yml
  vars:
    metrics_name: node-exporter
    component_host: true
    component_directives: [User=nobody, NoNewPrivileges=yes, MemoryMax=256M]
    component_command: "{{ lookup('template', 'node-exporter.j2').split() }}"

- name: wait until node-exporter answers
  uri:
    url: http://{{ node_address }}:{{ metrics_exporter_port }}/
    use_proxy: false
  register: metrics_exporter
  until: metrics_exporter.status == 200
  retries: 30
  delay: 1
  when: not ansible_check_mode
