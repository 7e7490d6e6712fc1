# Validates the settings and checks that the clusters can take the traffic. Changes nothing.
- name: Validate the ports, clusters and weights
  assert:
    that: traffic_problems == []
    fail_msg: "{{ traffic_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    traffic_problems: >-
      {{ {'traffic_ports': traffic_ports, 'traffic_clusters': traffic_clusters}
      | kplay.cluster.traffic_problems({'weights': weights | default(none)}) }}
  run_once: true

- name: Read the current HAProxy configuration
  slurp:
    src: "{{ traffic_dir }}/haproxy.cfg"
  register: traffic_config_file
  failed_when: false
  check_mode: false

- name: Find the interface for the VIP
  include_role:
    name: cluster
    tasks_from: interface
  when: node_interface == '' and traffic_address != ''

- name: Inspect the host's routes and listening ports
  guard: none
  script: inspect.sh {{ traffic_address | default('127.0.0.1', true) }} {{ node_interface | quote }}
  register: traffic_network
  changed_when: false
  check_mode: false

- name: Check that the load balancer's ports are free
  assert:
    that: traffic_taken == []
    fail_msg: >-
      Port {{ traffic_taken | join(', ') }} on {{ inventory_hostname }} is already in use. Stop the process that listens on it (`ss
      -ltnp`), or choose another port
  vars:
    traffic_listens: "{{ dict(traffic_network.stdout_lines | map('split', '=')).ports.split(',') }}"
    traffic_binds: "{{ traffic_ports.keys() | map('string') | list + [traffic_status_port | string] }}"
    traffic_own: "{{ traffic_previous_config | regex_findall('(?m)^ +bind .*:([0-9]+)') }}"
    traffic_taken: "{{ traffic_binds | intersect(traffic_listens) | difference(traffic_own) }}"

- name: Check that the VIP is an unused address in the host's network
  assert:
    that:
      - "'route=link' in traffic_network.stdout_lines"
      - traffic_address not in [kube_vip] + ansible_play_hosts | map('extract', hostvars) | map(attribute='ansible_host', default='') | list
    fail_msg: >-
      traffic_address {{ traffic_address }} must be an unused address in the network of {{ node_interface }} on {{ inventory_hostname }},
      because it fails over between the load balancers. Change traffic_address or node_interface
  when: traffic_address != ''

# One responding node is enough: HAProxy's health checks find the others.
- name: Probe the clusters that get more traffic
  include_tasks: probe.yml
  loop: "{{ traffic_growing_clusters | product(traffic_ports.values()) }}"
  loop_control:
    loop_var: traffic_target
