- name: Create the user for Prometheus and Alertmanager
  user:
    name: "{{ metrics_user }}"
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin

- name: Create the directories of Prometheus and Alertmanager
  file:
    path: "{{ item | join('/') }}"
    state: directory
    owner: "{{ metrics_user }}"
    mode: '0700'
  loop: "{{ [metrics_dir, metrics_data] | product(['prometheus', 'alertmanager']) }}"

# A job that has never run counts as overdue from this time.
- name: Record when monitoring was installed
  copy:
    content: "kplay_metrics_since_timestamp_seconds {{ now().timestamp() | int }}\n"
    dest: "{{ metrics_textfiles }}/since.prom"
    mode: '0644'
    force: false

- name: Install Alertmanager
  include_tasks: service.yml
  vars:
    metrics_name: alertmanager
    metrics_memory_max: 512M
    metrics_files: {}

# Signed by the cluster CA, which etcd does not trust. Unlike a token, a client certificate cannot be replayed by a scrape target.
- name: Issue the client certificate of Prometheus
  certificate:
    path: "{{ metrics_dir }}/prometheus/client.crt"
    key_path: "{{ metrics_dir }}/prometheus/client.key"
    common_name: kplay:prometheus
    usages: [clientAuth]
    ca_cert: "{{ pki_dir }}/ca.crt"
    ca_key: "{{ pki_dir }}/ca.key"
    renew_days: 90
    owner: "{{ metrics_user }}"

- name: Read the cluster CA bundle
  slurp:
    src: "{{ kube_pki }}/ca.crt"
  register: metrics_cluster_ca

- name: Install Prometheus
  include_tasks: service.yml
  vars:
    metrics_name: prometheus
    metrics_memory_max: "{{ metrics_prometheus_bytes }}"
    metrics_files: "{{ metrics_rule_texts | combine({'ca.crt': metrics_cluster_ca.content | b64decode}) }}"
