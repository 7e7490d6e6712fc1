# Deletes the Nodes that are not in the inventory and not Ready.
- name: List the Nodes
  k8s_info:
    kind: Node
  register: node_all

- name: Delete the Nodes that are neither in the inventory nor Ready
  k8s:
    state: absent
    kind: Node
    name: "{{ item }}"
  loop: "{{ node_all.resources | kplay.cluster.stale_nodes(node_known_names) }}"
  vars:
    node_known_names: "{{ groups['all'] | map('extract', hostvars, 'node_name') | select('defined') | list + groups['all'] }}"
