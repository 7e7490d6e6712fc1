- name: Drain the node
  k8s_drain:
    name: "{{ node_name }}"
    owner: "{{ cordon_owner }}"
    delete_options:
      wait_timeout: "{{ drain_timeout }}"
      force: "{{ drain_force }}"
      delete_emptydir_data: "{{ drain_delete_emptydir_data }}"
  delegate_to: "{{ cluster_master }}"
