# Sets component_log_options, because Docker's default log driver has no size limit. Other drivers, and limits in daemon.json, are kept.
- name: Get Docker's log driver
  shell: grep -qs '"max-size"' /etc/docker/daemon.json || docker info --format {{ '{{.LoggingDriver}}' | quote }}
  guard: none
  register: component_log_driver
  changed_when: false
  # A host without Docker has no containers yet.
  failed_when: component_log_driver.rc != 0 and not ansible_check_mode
  check_mode: false

- name: Record the log rotation options for Docker
  set_fact:
    component_log_options: >-
      {{ '--log-opt max-size=' ~ runtime_log_max_size ~ ' --log-opt max-file=' ~ runtime_log_max_files if component_log_driver.stdout == 'json-file' else '' }}
