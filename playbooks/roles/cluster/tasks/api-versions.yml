# cluster_running: what the API servers run, by host; those that do not answer are left out. All masters are asked, whatever --limit says: version skew
# counts them all.
- name: ask the API servers what they run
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

- name: know it
  set_fact:
    cluster_running: "{{ dict(cluster_responses | map(attribute='item') | zip(cluster_responses | map(attribute='json.gitVersion') | map('regex_replace', '^v', ''))) }}"
  vars:
    # A bare host has no curl to ask with, and no API server either.
    cluster_responses: "{{ cluster_versions.results | selectattr('status', 'defined') | selectattr('status', 'eq', 200) }}"
