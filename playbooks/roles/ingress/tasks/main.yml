- name: Validate the ingress settings
  assert:
    that: ingress_problems == []
    fail_msg: "{{ ingress_problems | join('. ') }}. The ingress was not changed"
    quiet: true
  vars:
    ingress_problems: >-
      {{ {'ingress_address': ingress_address, 'ingress_domain': ingress_domain, 'ingress_tcp': ingress_tcp}
      | kplay.cluster.ingress_problems({
      'hosts': ingress_hosts,
      'cluster_hosts': groups['masters'] + groups['nodes'] | default([]),
      'used_addresses': [kube_vip, registry_address] + groups['all']
      + groups['all'] | map('extract', hostvars) | map(attribute='ansible_host', default='') | list,
      'uses_metallb': ingress_uses_metallb,
      'api_ports': [kube_api_port, kube_vip_port],
      'tls_paths': [ingress_certificate, ingress_key] | select | list,
      'tls_files': [ingress_certificate, ingress_key] | select | select('file') | list,
      }) }}
  run_once: true
  when: "'ingress' in platform_parts"

- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

- name: Install or remove the ingress controller
  include_tasks: "{{ 'present' if 'ingress' in platform_parts else 'absent' }}.yml"
