# Installs Prometheus or Alertmanager. Changed files cause a reload, because a restart would reset pending alerts.
- name: Write the support files of {{ metrics_name }}
  copy:
    content: "{{ metrics_files[item] }}"
    dest: "{{ metrics_own_dir }}/{{ item }}"
    mode: '0644'
  loop: "{{ metrics_files | list }}"
  register: metrics_written

- name: Write the configuration of {{ metrics_name }}
  copy:
    content: "{{ metrics_configs[metrics_name] if item == 'config.yml' else metrics_web | to_nice_yaml }}"
    dest: "{{ metrics_own_dir }}/{{ item }}"
    owner: "{{ metrics_user }}"
    mode: '0600'
  loop: [config.yml, web.yml]
  register: metrics_configured
  no_log: true

- name: Install the {{ metrics_name }} service
  include_tasks: unit.yml
  vars:
    component_reads: ["{{ metrics_own_dir }}", /etc/ssl/certs]
    component_writes: ["{{ metrics_data }}/{{ metrics_name }}"]
    component_directives: ["User={{ metrics_user }}", NoNewPrivileges=yes, "MemoryMax={{ metrics_memory_max }}"]
    component_stop_seconds: 60
    component_command: "{{ lookup('template', metrics_name ~ '.j2').split() }}"

- name: Check whether {{ metrics_name }} has loaded the current files
  command: diff -rq {{ metrics_own_dir }} {{ metrics_own_dir }}.taken
  register: metrics_loaded_diff
  changed_when: metrics_loaded_diff.rc != 0
  failed_when: false
  check_mode: false

- name: Wait until {{ metrics_name }} is ready and has loaded its configuration
  script: take.sh {{ metrics_name }} {{ metrics_listen | quote }} {{ platform_timeout | int }} {{ 'new' if metrics_differs else 'same' }}
  vars:
    metrics_differs: "{{ metrics_written is changed or metrics_configured is changed or metrics_loaded_diff is changed }}"
  changed_when: metrics_differs
  when: not ansible_check_mode
