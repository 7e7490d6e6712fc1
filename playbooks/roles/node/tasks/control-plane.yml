# A new kubelet needs a moment to register. Its Node is not ready before the pod network is, so no pod is scheduled there in between.
- name: Label the control plane node
  k8s_label:
    name: "{{ node_name }}"
    labels: [node-role.kubernetes.io/control-plane]
  register: node_labelled
  until: node_labelled is succeeded
  retries: 120
  delay: 1

- name: Keep workloads off the control plane node unless it is in [nodes]
  k8s_taint:
    name: "{{ node_name }}"
    taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
    state: "{{ 'absent' if 'nodes' in group_names else 'present' }}"
