# After a restart the guard has already waited for the API server. At bootstrap all of them start together, without that wait.
- name: Wait until the API server is ready
  uri:
    url: https://{{ node_address }}:{{ kube_api_port }}/readyz
    use_proxy: false
    client_cert: "{{ kube_api_cert }}"
    client_key: "{{ kube_api_key }}"
    ca_path: "{{ kube_pki }}/ca.crt"
  register: masters_ready
  until: masters_ready is succeeded
  retries: 120
  delay: 1
  when: masters_run is changed

# keepalived claims the VIP once HAProxy has seen two successful health checks of an API server.
- name: Wait until the API endpoint is ready
  uri:
    url: "{{ kube_server }}/readyz"
    use_proxy: false
    client_cert: "{{ kube_api_cert }}"
    client_key: "{{ kube_api_key }}"
    ca_path: "{{ kube_pki }}/ca.crt"
    timeout: 5
  register: masters_endpoint_ready
  until: masters_endpoint_ready is succeeded
  retries: 60
  delay: 1
  when: masters_run is changed
