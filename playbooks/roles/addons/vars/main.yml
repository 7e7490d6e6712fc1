addons_known: [metrics-server, node-problem-detector, dashboard]
addons_enabled: "{{ addons if 'addons' in platform_parts else [] }}"
addons_pki: "{{ pki_dir }}/metrics-server"

# The oldest Kubernetes for each minor version, from "Compatibility" in their READMEs. Neither names a newest one, and node-problem-detector no oldest.
addons_table:
  metrics-server: { '0.6': '1.25', '0.7': '1.27', '0.8': '1.31' }
  node-problem-detector: { '0.8': '1.0', '1.34': '1.0' }
addons_versions:
  metrics-server: "{{ addons_metrics_server_version }}"
  node-problem-detector: "{{ addons_problem_detector_version }}"
