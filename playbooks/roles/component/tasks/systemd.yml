- name: Install the image of {{ component_name }}
  import_tasks: pull.yml

- name: Remove {{ component_name }} from other deployment modes
  include_tasks: remove.yml

- name: Run the binary of {{ component_name }} under systemd
  include_tasks: unit.yml
  vars:
    component_service: "{{ lookup('template', 'service.j2') }}"
