- name: have a user for Prometheus and Alertmanager
  user:
    name: "{{ metrics_user }}"
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin

- name: make their folders
  file:
    path: "{{ item | join('/') }}"
    state: directory
    owner: "{{ metrics_user }}"
    mode: '0700'
  loop: "{{ [metrics_dir, metrics_data] | product(['prometheus', 'alertmanager']) }}"

# A job that never ran is missed from this time on.
- name: note since when jobs are expected
  copy:
    content: "kplay_metrics_since_timestamp_seconds {{ now().timestamp() | int }}\n"
    dest: "{{ metrics_textfiles }}/since.prom"
    mode: '0644'
    force: false

- name: keep Alertmanager
  include_tasks: service.yml
  vars:
    metrics_name: alertmanager
    metrics_memory_max: 512M
    metrics_files: {}

# Of the cluster's authority, which etcd does not trust. Unlike a token it is worth nothing to those whom it is shown to.
- name: certificate of Prometheus
  certificate:
    path: "{{ metrics_dir }}/prometheus/client.crt"
    key_path: "{{ metrics_dir }}/prometheus/client.key"
    common_name: kplay:prometheus
    usages: [clientAuth]
    ca_cert: "{{ pki_dir }}/ca.crt"
    ca_key: "{{ pki_dir }}/ca.key"
    renew_days: 90
    owner: "{{ metrics_user }}"

- name: see whom the host trusts
  slurp:
    src: "{{ kube_pki }}/ca.crt"
  register: metrics_cluster_ca

- name: keep Prometheus
  include_tasks: service.yml
  vars:
    metrics_name: prometheus
    metrics_memory_max: "{{ metrics_prometheus_bytes }}"
    metrics_files: "{{ metrics_rule_texts | combine({'ca.crt': metrics_cluster_ca.content | b64decode}) }}"
