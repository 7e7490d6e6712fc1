# If the control plane runs in pods, it needs a healthy kubelet first. A healthy kubelet is not touched until the node layer, because it
# may be older than the API server but never newer.
- name: Probe the kubelet's health
  include_role:
    name: component
    tasks_from: probe
  vars:
    component_probes: "{{ {'kubelet': kube_node_probes.kubelet} }}"

- name: Start the kubelet for the control plane pods
  include_tasks: kubelet.yml
  when: component_unhealthy | length > 0
