- name: have its image
  import_tasks: pull.yml

- name: give up another pattern
  include_tasks: remove.yml

- name: run the binary under a unit
  include_tasks: unit.yml
  vars:
    component_service: "{{ lookup('template', 'service.j2') }}"
