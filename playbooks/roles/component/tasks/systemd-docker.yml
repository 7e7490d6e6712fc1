- name: have its image
  import_tasks: pull.yml

- name: Choose the log rotation for Docker
  include_tasks: log-rotation.yml
  when: component_log_options is not defined

- name: give up another pattern
  include_tasks: remove.yml

- name: run a container under a unit
  include_tasks: unit.yml
  vars:
    component_service: "{{ lookup('template', 'service-docker.j2') }}"
    component_run_options: --rm
