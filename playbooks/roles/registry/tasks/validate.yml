- name: Validate platform_secret
  include_role:
    name: platform
    tasks_from: check-secret

- name: Validate the registry settings
  assert:
    that: registry_mistakes | trim == ''
    fail_msg: "{{ registry_mistakes.splitlines() | join('; ') }}. Nothing was changed"
    quiet: true
  vars:
    registry_mistakes: "{{ lookup('template', 'mistakes.j2') }}"
  run_once: true

- name: Check that clients would accept the certificate in registry_tls
  script: certificate.sh {{ [registry_name, registry_tls.cert, registry_tls.ca | default('')] | map('quote') | join(' ') }}
  delegate_to: localhost
  become: false
  run_once: true
  changed_when: false
  check_mode: false
  when: registry_tls | length > 0
