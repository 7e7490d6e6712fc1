- name: have a checkpoint of {{ component_name }}, before there is one that has worked
  copy: "{{ component_checkpoint | combine({'force': false}) }}"
  vars: { component_pattern: static-pods }

- name: run it where there is no API
  include_tasks: run-checkpoint.yml
  when: masters_is_bootstrap_host
