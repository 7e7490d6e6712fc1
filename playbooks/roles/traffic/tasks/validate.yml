# Validates the settings and checks that the clusters can take the traffic. Changes nothing.
- name: refuse ports that there are not
  assert:
    that:
      - traffic_numbers | map('string') | select('match', '[1-9][0-9]{0,4}$') | map('int') | select('le', 65535) | list | length == traffic_numbers | length
      - traffic_ports | length > 0
    fail_msg: "traffic_ports says which port of the balancers goes to which port of the nodes, {80: 30080}, each from 1 to 65535, and not {{ traffic_ports }}"
  run_once: true
  vars:
    traffic_numbers: "{{ traffic_ports.keys() | list + traffic_ports.values() | list }}"

- name: refuse clusters that say too little
  assert:
    that:
      - traffic_clusters | length > 0
      - traffic_clusters.keys() | reject('match', '[A-Za-z0-9_-]+$') | list == []
      - traffic_clusters.values() | map(attribute='hosts', default=[]) | select | list | length == traffic_clusters | length
    fail_msg: "traffic_clusters says the hosts and the weight of each cluster, {blue: {hosts: [10.0.0.14], weight: 100}}, and not {{ traffic_clusters }}"
  run_once: true

- name: refuse weights that are none
  assert:
    that: weights | default(traffic_declared) is match('[^:,]+:[0-9]+(,[^:,]+:[0-9]+)*$')
    fail_msg: "weights are whole numbers, blue:80,green:20, and not {{ weights | default(traffic_declared) }}"
  run_once: true

- name: refuse a cluster that is not declared
  assert:
    that: traffic_requested_weights.keys() | difference(traffic_clusters.keys()) | list == []
    fail_msg: "traffic_clusters does not declare {{ traffic_requested_weights.keys() | difference(traffic_clusters.keys()) | join(', ') }}, but {{ traffic_clusters.keys() | join(', ') }}"
  run_once: true

- name: refuse to send nobody anything
  assert:
    that: traffic_sum | int > 0
    fail_msg: "all weights are 0: nobody would answer"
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
  script: look.sh {{ traffic_address | default('127.0.0.1', true) }} {{ node_interface | quote }}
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
