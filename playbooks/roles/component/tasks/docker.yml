- name: have its image
  import_tasks: pull.yml

- name: Choose the log rotation for Docker
  include_tasks: log-rotation.yml
  when: component_log_options is not defined

- name: give up another pattern
  include_tasks: remove.yml

- name: run {{ component_name }} in docker
  docker_run:
    command: "{{ lookup('template', 'docker-run.j2') }}"
    recreate: "{{ component_force_restart }}"
  vars:
    component_run_options: -d --restart=always
  register: component_run
