# cluster_master: the first master whose API server takes requests. Any of them will do, and none of them is needed.
- name: ask the masters which one takes requests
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

- name: choose it
  set_fact:
    cluster_master: "{{ cluster_ready.results | selectattr('status', 'defined') | selectattr('status', 'eq', 200) | map(attribute='item') | first | default('') }}"

- name: refuse to act unseen
  assert:
    that: cluster_master != ''
    fail_msg: >-
      no API server of {{ groups['masters'] | join(', ') }} takes requests, so nobody can tell what runs where. Nothing was changed. Bring one back
      first: kplay status shows how
  run_once: true
