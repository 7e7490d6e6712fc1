# Where alerts go, as Alertmanager's JSON. The checks on the hosts write there themselves while no Alertmanager can.
metrics_webhook: ''
# Alertmanager's `receivers` and `routes`; what no route takes goes to the webhook. Anything else of its configuration is merged over kplay's.
metrics_receivers: []
metrics_routes: []
metrics_alertmanager_config: {}
# Prometheus's groups of rules, files of the controller with more of them, and kplay's alerts that are not wanted.
metrics_rules: []
metrics_rule_files: []
metrics_without_alerts: []
# Merged over kplay's; lists, such as scrape_configs, are appended.
metrics_prometheus_config: {}

# Hosts that are watched, and those of the cluster that run Prometheus and Alertmanager: rather not beside etcd, whose disk they would share.
metrics_hosts: "{{ ['etcds', 'masters', 'nodes', 'registries', 'cephs'] | select('in', groups) | map('extract', groups) | flatten | unique }}"
metrics_servers: "{{ metrics_nodes[:2] }}"
# Of the user `kplay`, at both.
metrics_password: "{{ ('metrics:' ~ platform_secret) | hash('sha256') }}"

# Seconds between looks, that something is down before it is told, and that a warning waits.
metrics_interval: 30
metrics_delay: 120
metrics_warning_delay: 900
# Seconds in which backup.yaml and kplay converge must have run: a day and two hours.
metrics_backup_within: 93600
metrics_converge_within: 93600
metrics_disk_percent: 90
# Fewer than any role renews with. Files, or folders with *.crt, as the shell expands them.
metrics_certificate_days: 21
metrics_certificates: ["{{ kube_pki }}", /etc/kplay-*, /var/lib/kubelet/pki/kubelet-client-current.pem]
# More checks of a host, which raise CheckFailed: {MailQueue: shell command}.
metrics_checks: {}

# History ends at whichever comes first.
metrics_retention: 15d
metrics_retention_size: 10GB
metrics_prometheus_memory: 2Gi
metrics_state_memory: 512Mi
# A pod that shows more samples than these counts as not answering.
metrics_pod_samples: 50000
metrics_prometheus_port: 9090
metrics_alertmanager_port: 9093
metrics_gossip_port: 9094
metrics_exporter_port: 9100

metrics_prometheus_version: 2.53.3
metrics_alertmanager_version: 0.28.1
metrics_exporter_version: 1.9.0
metrics_state_version: 2.20.0
metrics_prometheus_image: "{{ registry }}/root/prometheus:v{{ metrics_prometheus_version }}"
metrics_alertmanager_image: "{{ registry }}/root/alertmanager:v{{ metrics_alertmanager_version }}"
metrics_exporter_image: "{{ registry }}/root/node-exporter:v{{ metrics_exporter_version }}"
metrics_state_image: "{{ registry }}/root/kube-state-metrics:v{{ metrics_state_version }}"
