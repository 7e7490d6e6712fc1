cilium_own_values:
  image: { override: "{{ cilium_image }}" }
  # The API's Service works only once kube-proxy does, and a cluster may have none.
  k8sServiceHost: "{{ kube_server | urlsplit('hostname') }}"
  k8sServicePort: "{{ kube_server | urlsplit('port') or 443 }}"
  extraEnv: "{{ cilium_client_env }}"
  # Pods get their addresses from the Node's subnets, which come from kube_pod_cidr.
  ipam: { mode: kubernetes }
  ipv6: { enabled: "{{ kube_is_dual_stack }}" }
  cni:
    binPath: "{{ runtime_cni_dir | default('/opt/cni/bin') }}"
    # Beside kube-proxy, Cilium does not implement hostPort.
    chainingMode: portmap
  bandwidthManager: { enabled: true }
  # The agent starts the Envoy of its own image when a policy needs it. Envoy's metrics port would start it on every node.
  envoy: { enabled: false, prometheus: { enabled: false } }
  # The chart would generate new certificates for it in each run.
  hubble: { enabled: false }
  # The pods read their configuration only at startup.
  rollOutCiliumPods: true
  # Two replicas never share a node. One expression, because the chart refuses the string that a templated number becomes.
  operator: >-
    {{ {'image': {'override': cilium_operator_image}, 'extraEnv': cilium_client_env, 'rollOutPods': true,
    'replicas': [2, groups['masters'] | union(groups['nodes'] | default([])) | length] | min} }}
cilium_client_env: "{{ kube_client_env | dict2items(key_name='name') }}"
