# Makes component_image available to `docker run` and `docker build`.
- name: Install {{ component_image }} in Docker
  include_tasks: pull.yml
  vars:
    component_name: "{{ component_image | basename }}"
    component_pattern: docker
