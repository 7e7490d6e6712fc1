- name: Stop and remove {{ component_name }}
  include_role:
    name: component
    tasks_from: remove
  loop: "{{ traffic_removed_components }}"
  loop_control:
    loop_var: component_name
  vars:
    component_pattern: none
