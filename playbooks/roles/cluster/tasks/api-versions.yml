# Sets cluster_running: the version of each API server that responds, by host. All control plane nodes are queried regardless of --limit,
# because the version skew policy covers all of them.
- name: Query the version of each API server
  uri:
    url: https://127.0.0.1:{{ kube_api_port }}/version
    use_proxy: false
    client_cert: "{{ kube_pki ~ '/apiserver-kubelet-client.crt' if item.1 == 'certificate' else omit }}"
    client_key: "{{ kube_pki ~ '/apiserver-kubelet-client.key' if item.1 == 'certificate' else omit }}"
    validate_certs: false
    return_content: true
  delegate_to: "{{ item.0 }}"
  # Either may be refused: the certificate may have expired, and the inventory may be about to change anonymous access.
  loop: "{{ groups['masters'] | product(['anonymous', 'certificate']) }}"
  loop_control:
    label: "{{ item | join(', ') }}"
  run_once: true
  register: cluster_versions
  failed_when: false
  ignore_unreachable: true
  check_mode: false

- name: Record the versions of the API servers
  set_fact:
    cluster_running: "{{ dict(cluster_responses | map(attribute='item.0') | zip(cluster_responses | map(attribute='json.gitVersion') | map('regex_replace', '^v', ''))) }}"
  vars:
    # A new host has neither curl nor an API server, so its result has no status.
    cluster_responses: "{{ cluster_versions.results | selectattr('status', 'defined') | selectattr('status', 'eq', 200) }}"
