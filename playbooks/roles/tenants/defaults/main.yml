# The namespaces that reach every tenant.
tenants_trusted: [kube-system, kplay-ingress, kplay-metrics]
