# platform_memory_request: {what: Kafka, memory: 1Gi, nodes: 3}. What other pods have taken of it, the scheduler tells.
- name: see what nodes there are
  k8s_info:
    kind: Node
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: platform_nodes
  when: platform_node_memory is not defined

- name: know their memory
  set_fact:
    platform_node_memory: "{{ platform_nodes.resources | map(attribute='status.allocatable.memory', default='0') | map('regex_replace', 'i$', '') | map('human_to_bytes') | list }}"
  run_once: true
  when: platform_node_memory is not defined

- name: refuse what the nodes have too little memory for
  assert:
    that: platform_fitting_nodes | int >= platform_memory_request.nodes | int
    fail_msg: >-
      too little memory: {{ platform_memory_request.what }} needs {{ platform_memory_request.memory }} on {{ platform_memory_request.nodes }} of the nodes, and {{ platform_fitting_nodes }} of
      {{ platform_node_memory | length }} have that much. Ask for less, or add nodes
    quiet: true
  vars:
    platform_fitting_nodes: "{{ platform_node_memory | select('ge', platform_memory_request.memory | regex_replace('i$', '') | human_to_bytes) | list | length }}"
  run_once: true
  any_errors_fatal: true
