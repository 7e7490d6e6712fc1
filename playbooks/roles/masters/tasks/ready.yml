# The guard has waited for one that replaced another. The first ones start together.
- name: wait until it is ready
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

# keepalived takes the address once haproxy has seen an API server answer twice.
- name: wait until the address answers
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
