# The input of src/cluster/network/tenants.ts.
tenants_cluster:
  trusted: "{{ tenants_trusted }}"
  pod_cidrs: "{{ kube_pod_cidrs.split(',') }}"
  node_cidrs: "{{ tenants_nodes.resources | default([]) | selectattr('spec.podCIDRs', 'defined') | map(attribute='spec.podCIDRs') | flatten }}"
  has_cilium: "{{ kube_has_cilium }}"
  kube_version: "{{ kube_version }}"
