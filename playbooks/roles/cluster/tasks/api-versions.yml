# Sets cluster_running: the version of each API server that responds, by host. All control plane nodes are queried regardless of --limit,
# because the version skew policy covers all of them.
- name: Query the version of each API server
  uri:
    url: https://127.0.0.1:{{ kube_api_port }}/version
    use_proxy: false
    client_cert: "{{ kube_api_cert }}"
    client_key: "{{ kube_api_key }}"
    validate_certs: false
    return_content: true
  delegate_to: "{{ item }}"
  loop: "{{ groups['masters'] }}"
  run_once: true
  register: cluster_versions
  failed_when: false
  ignore_unreachable: true
  check_mode: false

- name: Record the versions of the API servers
  set_fact:
    cluster_running: "{{ dict(cluster_responses | map(attribute='item') | zip(cluster_responses | map(attribute='json.gitVersion') | map('regex_replace', '^v', ''))) }}"
  vars:
    # A new host has neither curl nor an API server, so its result has no status.
    cluster_responses: "{{ cluster_versions.results | selectattr('status', 'defined') | selectattr('status', 'eq', 200) }}"
