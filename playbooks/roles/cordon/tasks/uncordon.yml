- name: Uncordon the node
  k8s_uncordon:
    name: "{{ node_name }}"
    force: "{{ uncordon_force | default(false) }}"
  delegate_to: "{{ cluster_master }}"
