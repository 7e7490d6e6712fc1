# Sets cluster_master to the first control plane node whose API server is ready, so that no runbook depends on a particular node.
- name: Probe the readiness of each API server
  uri:
    url: https://127.0.0.1:{{ kube_api_port }}/readyz
    use_proxy: false
    client_cert: "{{ kube_api_cert }}"
    client_key: "{{ kube_api_key }}"
    validate_certs: false
    timeout: 5
  delegate_to: "{{ item }}"
  loop: "{{ groups['masters'] }}"
  run_once: true
  register: cluster_ready
  failed_when: false
  ignore_unreachable: true
  check_mode: false

- name: Select an API server that is ready
  set_fact:
    cluster_master: "{{ cluster_ready.results | selectattr('status', 'defined') | selectattr('status', 'eq', 200) | map(attribute='item') | first | default('') }}"

- name: Check that at least one API server is ready
  assert:
    that: cluster_master != ''
    fail_msg: >-
      No API server is ready on {{ groups['masters'] | join(', ') }}, so the state of the cluster is unknown. Recover one first: `kplay
      status` shows how. Nothing was changed.
  run_once: true
