- name: Cordon the node
  k8s_cordon:
    name: "{{ node_name }}"
    owner: "{{ cordon_owner }}"
  delegate_to: "{{ cluster_master }}"
