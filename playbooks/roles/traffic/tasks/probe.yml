- name: Probe the nodes of {{ traffic_target[0] }}
  wait_for:
    host: "{{ (hostvars[item] | default({})).ansible_host | default(item) }}"
    port: "{{ traffic_target[1] }}"
    timeout: 3
    connect_timeout: 2
  loop: "{{ traffic_clusters[traffic_target[0]].hosts }}"
  loop_control:
    break_when: traffic_probe.state is defined
  register: traffic_probe
  failed_when: false
  check_mode: false

- name: Check that a node of {{ traffic_target[0] }} accepts connections
  assert:
    that: traffic_probe.results | selectattr('state', 'defined') | list | length > 0
    fail_msg: >-
      No node of {{ traffic_target[0] }} accepts connections on port {{ traffic_target[1] }} from {{ inventory_hostname }} (tried
      {{ traffic_clusters[traffic_target[0]].hosts | join(', ') }}). Check that the application is running and that no firewall blocks the
      port. Nothing was changed
