# A master whose components are pods needs a kubelet that works before its API server. One that does is left to the nodes' turn: it may be older than
# the API server, but not newer.
- name: ask whether a kubelet runs pods here
  include_role:
    name: component
    tasks_from: probe
  vars:
    component_probes: "{{ {'kubelet': kube_node_probes.kubelet} }}"

- name: run the kubelet
  include_tasks: kubelet.yml
  when: component_unhealthy | length > 0
