# Included once for each candidate control plane node, and skipped after the first success.
- name: List the Nodes
  k8s_info:
    kind: Node
    kubeconfig: "{{ status_kubeconfig }}"
  register: status_node_list
  delegate_to: "{{ status_master }}"
  run_once: true
  timeout: 6
  ignore_errors: true
  ignore_unreachable: true
  check_mode: false
  when: status_nodes is not defined

- name: Record the list of Nodes
  set_fact:
    status_nodes: "{{ status_node_list.resources }}"
  run_once: true
  when: status_node_list.resources is defined
