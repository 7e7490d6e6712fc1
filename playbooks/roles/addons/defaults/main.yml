# Of metrics-server, node-problem-detector and dashboard. One that is taken off the list is removed.
addons: [metrics-server, node-problem-detector]
# The oldest Kubernetes for versions that kplay does not know: {metrics-server: {'0.9': '1.34'}}.
addons_need: {}

addons_metrics_server_version: 0.8.1
addons_metrics_server_image: "{{ registry }}/root/metrics-server:v{{ addons_metrics_server_version }}"
addons_metrics_server_args: []
addons_metrics_server_memory: 512Mi

addons_problem_detector_version: 1.34.0
addons_problem_detector_image: "{{ registry }}/root/node-problem-detector:v{{ addons_problem_detector_version }}"
# Monitors of logs beside the kernel's, by name, as node-problem-detector reads them. It sees the host's /var/log.
addons_problem_monitors: {}

# Yours; arguments and port are Headlamp's.
addons_dashboard_image: ''
addons_dashboard_args: [-in-cluster]
addons_dashboard_port: 4466
