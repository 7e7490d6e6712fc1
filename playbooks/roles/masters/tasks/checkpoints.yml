# What a cluster that runs itself needs where nobody can tell its kubelets what to run: at its beginning, and after all of it was down.
- name: write what looks after the checkpoints
  template:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    mode: '0644'
  loop:
    - { src: checkpoints.sh.j2, dest: "{{ kube_dir }}/checkpoints.sh" }
    - { src: checkpoints.service.j2, dest: /etc/systemd/system/kube-checkpoints.service }
  register: masters_checkpointer

- name: run it
  systemd:
    name: kube-checkpoints
    state: "{{ 'restarted' if masters_checkpointer is changed else 'started' }}"
    enabled: true
    daemon_reload: "{{ masters_checkpointer is changed }}"
  guard: none

# On the first master it runs at once where there is no API. Elsewhere, and after a run that was cut off, the unit above finds what is missing.
- name: have a temporary API server
  include_tasks: apiserver.yml
  vars: { component_pattern: temporary }

- name: have a temporary controller manager and scheduler
  include_tasks: controllers.yml
  vars: { component_pattern: temporary }

- name: wait until it answers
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
