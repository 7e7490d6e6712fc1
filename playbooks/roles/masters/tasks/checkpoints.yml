# Checkpoints start a self-hosted control plane while there is no API: at bootstrap, and after a full outage.
- name: Write the checkpoint service
  template:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    mode: '0644'
  loop:
    - { src: checkpoints.sh.j2, dest: "{{ kube_dir }}/checkpoints.sh" }
    - { src: checkpoints.service.j2, dest: /etc/systemd/system/kube-checkpoints.service }
  register: masters_checkpointer

- name: Run the checkpoint service
  systemd:
    name: kube-checkpoints
    state: "{{ 'restarted' if masters_checkpointer is changed else 'started' }}"
    enabled: true
    daemon_reload: "{{ masters_checkpointer is changed }}"
  guard: none

# If there is no API, the first control plane node starts its checkpoints at once. On other nodes, and after an interrupted run, the
# checkpoint service starts what is missing.
- name: Prepare a temporary API server
  include_tasks: apiserver.yml
  vars: { component_pattern: temporary }

- name: Prepare a temporary controller manager and scheduler
  include_tasks: controllers.yml
  vars: { component_pattern: temporary }

- name: Wait until the temporary API server is ready
  uri:
    url: "{{ kube_server }}/readyz"
    use_proxy: false
    client_cert: "{{ kube_api_cert }}"
    client_key: "{{ kube_api_key }}"
    ca_path: "{{ kube_pki }}/ca.crt"
    timeout: 5
  register: masters_endpoint_ready
  until: masters_endpoint_ready is succeeded
  retries: 120
  delay: 1
  when: cluster_running | length == 0 and not ansible_check_mode
