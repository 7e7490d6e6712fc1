- name: Validate platform_secret
  include_role:
    name: platform
    tasks_from: check-secret

- name: Validate the monitoring settings
  assert:
    that: metrics_problems == []
    fail_msg: "{{ metrics_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    metrics_problems: >-
      {{ {
      'metrics_webhook': metrics_webhook, 'metrics_password': metrics_password,
      'metrics_retention': metrics_retention, 'metrics_retention_size': metrics_retention_size,
      } | kplay.cluster.metrics_problems({
      'servers': metrics_servers,
      'monitored_nodes': metrics_nodes | intersect(metrics_hosts),
      'interval': metrics_interval,
      'delay': metrics_delay,
      'prometheus_bytes': metrics_prometheus_bytes,
      }) }}
  run_once: true

- name: Validate the host's custom health checks
  assert:
    that: metrics_check_problems == []
    fail_msg: "{{ metrics_check_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    metrics_check_problems: >-
      {{ {'metrics_checks': metrics_checks} | kplay.cluster.setting_problems }}

- name: Inspect the host for monitoring
  script: >-
    inspect.sh {{ node_address | quote }} {% for name in metrics_local_programs %}{{ name }}:{{ metrics_programs[name].port }} {% endfor %}
  register: metrics_probe
  changed_when: false
  check_mode: false

- name: Check that the host has the required programs and free ports
  assert:
    that: metrics_host_problems == []
    fail_msg: >-
      {{ inventory_hostname }} {{ metrics_host_problems | join(', and ') }}. Install missing programs; free a port that is in use, or set
      another metrics_*_port. Nothing was changed
    quiet: true
  vars:
    metrics_host_problems: "{{ metrics_probe.stdout_lines | select('match', 'lacks |has ') | difference([] if runtime_has_docker else ['lacks docker']) }}"

- name: Check that the host has enough memory for Prometheus
  assert:
    that: metrics_kib | int * 1024 > metrics_prometheus_bytes | int
    fail_msg: >-
      {{ inventory_hostname }} has too little memory: {{ metrics_kib | int // 1024 }}Mi, and Prometheus may use
      {{ metrics_prometheus_memory }}. Lower metrics_prometheus_memory, or choose other metrics_servers
    quiet: true
  vars:
    metrics_kib: "{{ metrics_probe.stdout | regex_findall('MemTotal: *([0-9]+)') | first }}"
  when: metrics_is_server

- name: Determine the cluster name
  include_role:
    name: pki
    tasks_from: cluster-name
  when: cluster_pki_name is not defined

- name: Record whether this is the first installation of Prometheus
  set_fact:
    metrics_is_new: >-
      {{ 'unit prometheus' not in groups['metrics_serving'] | default([]) | map('extract', hostvars, ['metrics_probe', 'stdout_lines'])
      | flatten }}
  run_once: true

- name: Validate the alerting rules and configuration
  include_tasks: check-config.yml
  when: metrics_is_server
