- name: Install the image of {{ component_name }}
  import_tasks: pull.yml

- name: Choose the log rotation for Docker
  include_tasks: log-rotation.yml
  when: component_log_options is not defined

- name: Remove {{ component_name }} from other deployment modes
  include_tasks: remove.yml

- name: Run the container of {{ component_name }} under systemd
  include_tasks: unit.yml
  vars:
    component_service: "{{ lookup('template', 'service-docker.j2') }}"
    component_run_options: --rm
