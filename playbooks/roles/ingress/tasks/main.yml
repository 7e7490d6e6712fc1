- name: refuse what cannot be
  assert:
    that: ingress_refusal == ''
    fail_msg: "{{ ingress_refusal }}"
    quiet: true
  run_once: true
  when: "'ingress' in platform_parts"

- name: find the API
  include_role:
    name: cluster
    tasks_from: api

- name: keep it, or take it away
  include_tasks: "{{ 'present' if 'ingress' in platform_parts else 'absent' }}.yml"
