- name: Wait until the API server is ready, directly and through the API endpoint
  uri:
    url: "{{ item }}/readyz?verbose"
    use_proxy: false
    client_cert: "{{ kube_api_cert }}"
    client_key: "{{ kube_api_key }}"
    ca_path: "{{ kube_pki }}/ca.crt"
  register: masters_ready
  until: masters_ready is succeeded
  retries: 60
  delay: 1
  loop: ["https://{{ node_address }}:{{ kube_api_port }}", "{{ kube_server }}"]

- name: Wait until the controller manager and the scheduler are healthy
  uri:
    url: https://127.0.0.1:{{ item }}/healthz
    use_proxy: false
    validate_certs: false
  register: masters_controllers_health
  until: masters_controllers_health is succeeded
  retries: 60
  delay: 1
  loop: [10257, 10259]
