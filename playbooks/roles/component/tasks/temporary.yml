- name: Write the initial checkpoint of {{ component_name }}
  copy: "{{ component_checkpoint | combine({'force': false}) }}"
  vars: { component_pattern: static-pods }

- name: Run {{ component_name }} from its checkpoint to bootstrap the API
  include_tasks: run-checkpoint.yml
  when: masters_is_bootstrap_host
