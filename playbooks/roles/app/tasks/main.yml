- name: refuse what cannot be
  assert:
    that: app_refusal == ''
    fail_msg: "{{ app_refusal }}. Nothing was changed"
    quiet: true
  run_once: true
