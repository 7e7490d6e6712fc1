# The minimum Kubernetes version of add-on versions that kplay does not list: {metrics-server: {'0.9': '1.34'}}.
addons_need: {}

addons_metrics_server_args: []
addons_metrics_server_memory: 512Mi

# Log monitors in addition to the kernel monitor, by name, in node-problem-detector's format. The host's /var/log is mounted.
addons_problem_monitors: {}

# The default arguments and port are Headlamp's.
addons_dashboard_args: [-in-cluster]
addons_dashboard_port: 4466
