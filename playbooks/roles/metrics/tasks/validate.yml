- name: Validate platform_secret
  include_role:
    name: platform
    tasks_from: check-secret

- name: Validate the monitoring settings
  assert:
    that: item.holds
    fail_msg: "{{ item.rule }}. Nothing was changed"
    quiet: true
  loop:
    - rule: metrics_servers is a list of one or more masters or nodes, which alone reach pods, and all of them are in metrics_hosts
      holds: "{{ metrics_servers | length > 0 and metrics_servers is subset(metrics_nodes | intersect(metrics_hosts)) }}"
    - rule: metrics_webhook is a URL with http:// or https://, in ASCII and without spaces
      holds: "{{ metrics_webhook == '' or metrics_webhook is match('https?://[!-~]+\\Z') }}"
    - rule: metrics_password is 12 to 72 characters of ASCII, without spaces
      holds: "{{ metrics_password | string is match('[!-~]{12,72}\\Z') }}"
    - rule: metrics_interval is 1 to 120 seconds, and metrics_delay at least twice as many, or an effect would be told before its cause is seen
      holds: "{{ 1 <= metrics_interval | int <= 120 and metrics_delay | int >= 2 * metrics_interval | int }}"
    - rule: metrics_retention is a time such as 15d, and metrics_retention_size a size such as 10GB
      holds: "{{ metrics_retention | string is match('[0-9]+[hdwy]$') and metrics_retention_size | string is match('[0-9]+[MGT]B$') }}"
    - rule: "too little memory: metrics_prometheus_memory is 256Mi or more"
      holds: "{{ metrics_prometheus_bytes | int >= 256 * 1024 ** 2 }}"
  loop_control:
    label: "{{ item.rule }}"
  run_once: true

- name: Validate the names of the custom health checks
  assert:
    that: metrics_checks | reject('match', '[A-Z][A-Za-z0-9]*$') | list == []
    fail_msg: names in metrics_checks are letters and digits, a capital first. Nothing was changed
    quiet: true

- name: Inspect the host for monitoring
  script: look.sh {{ node_address | quote }} {% for name in metrics_local_programs %}{{ name }}:{{ metrics_programs[name].port }} {% endfor %}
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
    metrics_host_problems: "{{ metrics_probe.stdout_lines | select('match', 'lacks |has ') | list }}"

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
    metrics_is_new: "{{ 'unit prometheus' not in groups['metrics_serving'] | default([]) | map('extract', hostvars, ['metrics_probe', 'stdout_lines']) | flatten }}"
  run_once: true

- name: Validate the alerting rules and configuration
  include_tasks: check-config.yml
  when: metrics_is_server
