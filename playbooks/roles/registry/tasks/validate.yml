- name: Validate platform_secret
  include_role:
    name: platform
    tasks_from: check-secret

- name: Validate the registry settings
  assert:
    that: registry_problems == []
    fail_msg: "{{ registry_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    registry_problems: >-
      {{ {
      'registry_address': registry_address, 'registry_volume': registry_volume, 'registry_s3': registry_s3,
      'registry_users': registry_users, 'registry_open_to': registry_open_to, 'registry_tls': registry_tls,
      'registry_mirrors': registry_mirrors, 'registry_keep': registry_keep, 'registry_pinned': registry_pinned,
      } | kplay.cluster.registry_problems({
      'hosts': registry_hosts,
      'endpoint': registry_endpoint,
      'used_addresses': [kube_vip, traffic_address | default(''), ingress_address | default('')] + registry_addresses.values() | list
      + groups['all'] | map('extract', hostvars) | map(attribute='ansible_host', default='') | list,
      'tls_files': [registry_tls.cert | default(''), registry_tls.key | default('')] | select | select('abs') | select('file') | list,
      }) }}
  run_once: true

- name: Check that clients would accept the certificate in registry_tls
  script: certificate.sh {{ [registry_name, registry_tls.cert, registry_tls.ca | default('')] | map('quote') | join(' ') }}
  delegate_to: localhost
  become: false
  run_once: true
  changed_when: false
  check_mode: false
  when: registry_tls | length > 0
