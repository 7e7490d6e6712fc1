- name: Stop and remove the monitoring units
  include_role:
    name: component
    tasks_from: remove
  loop: "{{ metrics_units }}"
  loop_control:
    loop_var: metrics_name
  vars:
    component_name: kplay-{{ metrics_name }}
    component_pattern: none

- name: Delete the files of the monitoring units
  file:
    path: "{{ item }}"
    state: absent
  loop: "{{ metrics_units | map('regex_replace', '^', '/run/kplay.kplay-') | list + metrics_paths }}"
