- name: Deploy {{ component_name }}
  include_tasks: "{{ component_pattern }}.yml"
