- name: ask the API server what it runs
  uri:
    url: https://{{ node_address }}:{{ kube_api_port }}/version
    use_proxy: false
    client_cert: "{{ kube_api_cert }}"
    client_key: "{{ kube_api_key }}"
    ca_path: "{{ kube_pki }}/ca.crt"
    return_content: true
  register: masters_version

- name: it runs what was asked for
  assert:
    that: masters_version.json.gitVersion == 'v' ~ kube_version
    fail_msg: "{{ kube_images['kube-apiserver'] }} is Kubernetes {{ masters_version.json.gitVersion }}, and not v{{ kube_version }}"
