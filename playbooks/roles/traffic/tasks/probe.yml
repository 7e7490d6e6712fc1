- name: ask the nodes of {{ traffic_target[0] }}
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

- name: refuse a cluster that does not answer
  assert:
    that: traffic_probe.results | selectattr('state', 'defined') | list | length > 0
    fail_msg: >-
      no node of {{ traffic_target[0] }} answers at port {{ traffic_target[1] }}, asked from {{ inventory_hostname }}: {{ traffic_clusters[traffic_target[0]].hosts | join(', ') }}.
      Nothing was changed
