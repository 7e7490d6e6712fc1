# Read-only. A host that is down is a result, not an error: each host gets one connection attempt, and later tasks skip those that failed.
- name: Probe the host's components
  guard: none
  script: probe.sh {{ status_probe_arguments | map('quote') | join(' ') }} {{ status_components | join(' ') }}
  register: status_probe
  vars:
    status_probe_arguments:
      - "{{ status_etcd_url if status_is_etcd else '-' }}"
      - "{{ 'https://127.0.0.1:' ~ kube_api_port if status_is_control_plane else '-' }}"
      - "{{ kube_vip or '-' }}"
      - "{{ kube_pki }}"
      - "{{ etcd_data_dir | default('/var/etcd/data') }}"
  timeout: 12
  changed_when: false
  ignore_errors: true
  ignore_unreachable: true
  check_mode: false

- name: Read the expiry dates of the certificates
  certificate_info:
    paths: "{{ status_certificates }}"
  register: status_certificate
  timeout: 5
  ignore_errors: true
  ignore_unreachable: true
  check_mode: false
  when: status_probe.stdout | default('') != ''

# With --limit, the control plane nodes that were not probed are the fallback.
- name: List the Nodes through the first control plane node that responds
  include_tasks: nodes.yml
  loop: "{{ status_ready_masters.split() or groups['masters'] | default([]) | reject('in', ansible_play_hosts_all) | list }}"
  loop_control:
    loop_var: status_master
  vars:
    status_ready_masters: >-
      {% for host in groups['masters'] | default([])
      if (hostvars[host].status_probe | default({})).stdout | default('') is search('(?m)^ready 200') %}{{ host }} {% endfor %}

- name: Record the host's variables and probe results
  set_fact:
    status_host:
      name: "{{ inventory_hostname }}"
      node_name: "{{ node_name }}"
      is_node: "{{ status_is_node }}"
      components: "{{ status_components }}"
      expected_certificates: "{{ status_certificates }}"
      etcd_version: "{{ etcd_version | default('', true) }}"
      kube_version: "{{ kube_version | default('', true) }}"
      certificate_days: "{{ status_certificate_days | int }}"
      disk_percent: "{{ status_disk_percent | int }}"
      settled_seconds: "{{ status_settled_seconds | int }}"
      unreachable: "{{ status_probe.unreachable | default(false) }}"
      probe_output: "{{ status_probe.stdout | default('') }}"
      certificates: "{{ status_certificate.certificates | default([]) }}"
      certificate_error: "{{ status_certificate.msg if status_certificate is failed else '' }}"

- name: Run the health checks
  cluster_status:
    cluster: "{{ status_cluster }}"
    hosts: "{{ ansible_play_hosts_all | map('extract', hostvars, 'status_host') | list }}"
    nodes: "{{ status_nodes | default(omit) }}"
    nodes_error: "{{ status_node_list.msg | default('') }}"
    options: "{{ status_options }}"
  register: status_report
  run_once: true

- name: Print the status
  debug:
    msg: "{{ status_report.lines }}"
  run_once: true
