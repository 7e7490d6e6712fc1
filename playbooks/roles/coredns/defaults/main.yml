coredns_replicas: 2
# DNS servers for names outside the cluster. Empty: those that the control plane nodes use.
coredns_forward: []
