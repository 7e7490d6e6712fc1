- name: Get the API server's version
  uri:
    url: https://{{ node_address }}:{{ kube_api_port }}/version
    use_proxy: false
    client_cert: "{{ kube_pki ~ '/apiserver-kubelet-client.crt' if kube_is_hardened else kube_api_cert }}"
    client_key: "{{ kube_pki ~ '/apiserver-kubelet-client.key' if kube_is_hardened else kube_api_key }}"
    ca_path: "{{ kube_pki }}/ca.crt"
    return_content: true
  register: masters_version
  # A self-hosted API server shares its port with the previous version's checkpoint, until that has stopped.
  until: >-
    kube_pattern != 'self-hosted' or masters_version.json.gitVersion | default('') == 'v' ~ kube_version or masters_version.attempts > 45
  retries: 45
  delay: 1

- name: Check that the API server runs the target version
  assert:
    that: masters_version.json.gitVersion == 'v' ~ kube_version
    fail_msg: >-
      {{ kube_images['kube-apiserver'] }} contains Kubernetes {{ masters_version.json.gitVersion }}, not v{{
      kube_version }}. Correct the image or kube_version.
