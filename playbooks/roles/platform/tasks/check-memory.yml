# platform_needs: {what: Kafka, memory: 1Gi, nodes: 3}. What other pods have taken of it, the scheduler tells.
- name: see what nodes there are
  k8s_info:
    kind: Node
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: platform_nodes
  when: platform_memories is not defined

- name: know their memory
  set_fact:
    platform_memories: "{{ platform_nodes.resources | map(attribute='status.allocatable.memory', default='0') | map('regex_replace', 'i$', '') | map('human_to_bytes') | list }}"
  run_once: true
  when: platform_memories is not defined

- name: refuse what the nodes have too little memory for
  assert:
    that: platform_large | int >= platform_needs.nodes | int
    fail_msg: >-
      too little memory: {{ platform_needs.what }} needs {{ platform_needs.memory }} on {{ platform_needs.nodes }} of the nodes, and {{ platform_large }} of
      {{ platform_memories | length }} have that much. Ask for less, or add nodes
    quiet: true
  vars:
    platform_large: "{{ platform_memories | select('ge', platform_needs.memory | regex_replace('i$', '') | human_to_bytes) | list | length }}"
  run_once: true
  any_errors_fatal: true
