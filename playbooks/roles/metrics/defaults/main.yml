# The URL that receives alerts, in Alertmanager's webhook format. The hosts' health checks post to it directly while monitoring is down.
metrics_webhook: ''
# Alertmanager's `receivers` and `routes`; unrouted alerts go to the webhook. Other settings are merged over kplay's configuration.
metrics_receivers: []
metrics_routes: []
metrics_alertmanager_config: {}
# Extra Prometheus rule groups, rule files on the controller, and the built-in alerts to disable.
metrics_rules: []
metrics_rule_files: []
metrics_without_alerts: []
# Merged over kplay's configuration. Lists such as scrape_configs are appended.
metrics_prometheus_config: {}

# The password of the user `kplay` in Prometheus and Alertmanager.
metrics_password: "{{ ('metrics:' ~ platform_secret) | hash('sha256') }}"

# In seconds: the scrape interval, and how long a critical alert and a warning are pending before they fire.
metrics_interval: 30
metrics_delay: 120
metrics_warning_delay: 900
# An alert fires if backup.yaml or `kplay converge` has not run for this many seconds (26 hours).
metrics_backup_within: 93600
metrics_converge_within: 93600
metrics_disk_percent: 90
# The expiry alert's threshold, below every role's renewal threshold. Then the files, or directories of *.crt, to check, as shell globs.
metrics_certificate_days: 21
metrics_certificates: ["{{ kube_pki }}", /etc/kplay-*, /var/lib/kubelet/pki/kubelet-client-current.pem]
# Extra health checks of a host, which raise CheckFailed: {MailQueue: shell command}.
metrics_checks: {}

# Whichever limit is reached first applies.
metrics_retention: 15d
metrics_retention_size: 10GB
metrics_prometheus_memory: 2Gi
metrics_state_memory: 512Mi
# The sample limit per pod. A pod that exceeds it counts as down.
metrics_pod_samples: 50000
