# Takes platform_memory_request: {what: Kafka, memory: 1Gi, nodes: 3}. Memory that other pods use is left to the scheduler.
- name: List the Nodes
  k8s_info:
    kind: Node
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: platform_nodes
  when: platform_node_memory is not defined

- name: Record the allocatable memory of the Nodes
  set_fact:
    platform_node_memory: >-
      {{ platform_nodes.resources | map(attribute='status.allocatable.memory', default='0') | map('regex_replace', 'i$', '')
      | map('human_to_bytes') | list }}
  run_once: true
  when: platform_node_memory is not defined

- name: Check that enough Nodes have the required memory
  assert:
    that: platform_fitting_nodes | int >= platform_memory_request.nodes | int
    fail_msg: >-
      The nodes have too little memory: {{ platform_memory_request.what }} needs {{ platform_memory_request.memory }} on
      {{ platform_memory_request.nodes }} node(s), but only {{ platform_fitting_nodes }} of {{ platform_node_memory | length }} have that
      much. Lower its memory setting, or add nodes
    quiet: true
  vars:
    platform_fitting_nodes: >-
      {{ platform_node_memory | select('ge', platform_memory_request.memory | regex_replace('i$', '') | human_to_bytes) | list | length }}
  run_once: true
  any_errors_fatal: true
