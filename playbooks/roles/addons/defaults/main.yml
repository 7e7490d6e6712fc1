# Any of metrics-server, node-problem-detector and dashboard. An add-on that is taken off the list is uninstalled.
addons: [metrics-server, node-problem-detector]
# The minimum Kubernetes version of add-on versions that kplay does not list: {metrics-server: {'0.9': '1.34'}}.
addons_need: {}

addons_metrics_server_version: 0.8.1
addons_metrics_server_image: "{{ registry }}/root/metrics-server:v{{ addons_metrics_server_version }}"
addons_metrics_server_args: []
addons_metrics_server_memory: 512Mi

addons_problem_detector_version: 1.34.0
addons_problem_detector_image: "{{ registry }}/root/node-problem-detector:v{{ addons_problem_detector_version }}"
# Log monitors in addition to the kernel monitor, by name, in node-problem-detector's format. The host's /var/log is mounted.
addons_problem_monitors: {}

# kplay ships no dashboard image. The default arguments and port are Headlamp's.
addons_dashboard_image: ''
addons_dashboard_args: [-in-cluster]
addons_dashboard_port: 4466
