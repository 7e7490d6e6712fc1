# Seconds by which a host's clock may differ from the controller's.
preflight_max_clock_skew: 5
preflight_min_free_mb: 2000
# Before an upgrade: the days that certificates must have left, and whether APIs that clients still request may be removed (`accept`).
preflight_min_days: 7
preflight_removed_apis: refuse
# etcd, API server, controller manager, scheduler, kubelet, kube-proxy, haproxy.
preflight_ports: >-
  {{ [2379, 2380, kube_api_port, 10248, 10249, 10250, 10256, 10257, 10259, kube_vip_port]
  + ([loadbalancer_alive_port | default(8404), loadbalancer_admin_port | default(8405)] if 'masters' in group_names and 'loadbalancer' in kube_layers else []) }}
# Checks whose errors are only warnings, by the names in docs/getting-started/requirements.md: [vip-in-use].
preflight_ignore: []
