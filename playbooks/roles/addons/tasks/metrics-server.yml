- name: Check that a node has enough memory for metrics-server
  include_role:
    name: platform
    tasks_from: check-memory
  vars:
    platform_memory_request: { what: metrics-server, memory: "{{ addons_metrics_server_memory }}", nodes: 1 }

- name: Set up the platform CA
  include_role:
    name: platform
    tasks_from: ca

- name: Issue the serving certificate of metrics-server
  certificate:
    path: "{{ addons_pki }}.crt"
    key_path: "{{ addons_pki }}.key"
    common_name: metrics-server
    subject_alt_names: [metrics-server.kplay-addons.svc]
    usages: [serverAuth]
    ca_cert: "{{ platform_ca }}.crt"
    ca_key: "{{ platform_ca }}.key"
    renew_days: 90
  delegate_to: localhost
  run_once: true
  become: false
