- name: Validate the ingress settings
  assert:
    that: ingress_refusal == ''
    fail_msg: "{{ ingress_refusal }}"
    quiet: true
  run_once: true
  when: "'ingress' in platform_parts"

- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

- name: Install or remove the ingress controller
  include_tasks: "{{ 'present' if 'ingress' in platform_parts else 'absent' }}.yml"
