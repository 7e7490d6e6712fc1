flannel_config: >-
  {{ {'Network': kube_pod_cidr, 'Backend': {'Type': 'vxlan', 'Port': flannel_port}}
  | combine({'EnableIPv6': true, 'IPv6Network': kube_pod_cidr_ipv6} if kube_is_dual_stack else {}) }}
flannel_command:
  - "{{ kube_programs.flanneld }}"
  - --kube-subnet-mgr
  - --kubeconfig-file={{ kube_dir }}/flannel.conf
  - --ip-masq
  - --iface={{ component_address if component_pattern == 'self-hosted' or kube_upstream else node_interface }}
# The pods of a DaemonSet share one command, so there flannel takes the interface's first IPv6 address.
flannel_ipv6_flags: "{{ ['--public-ipv6=' ~ node_address_ipv6] if kube_is_dual_stack and component_pattern != 'self-hosted' else [] }}"
