metrics_dir: /etc/kplay-metrics
metrics_data: /var/lib/kplay-metrics
metrics_textfiles: "{{ metrics_data }}/textfile"
metrics_unpacked: /opt/kplay-metrics
metrics_user: kplay-metrics

metrics_is_node: "{{ 'masters' in group_names or 'nodes' in group_names }}"
metrics_is_server: "{{ inventory_hostname in metrics_servers }}"
metrics_server_addresses: "{{ metrics_server_address_text.split() }}"
metrics_server_address_text: >-
  {% for host in metrics_servers %}{{ hostvars[host].node_address | default(hostvars[host].ansible_host | default(host)) }} {% endfor %}
metrics_prometheus_bytes: "{{ metrics_prometheus_memory | regex_replace('i$', '') | human_to_bytes }}"

# The programs that run on hosts. metrics_name selects the one that a task handles.
metrics_programs:
  node-exporter: { image: "{{ metrics_exporter_image }}", port: "{{ metrics_exporter_port }}" }
  alertmanager: { image: "{{ metrics_alertmanager_image }}", port: "{{ metrics_alertmanager_port }}" }
  prometheus: { image: "{{ metrics_prometheus_image }}", port: "{{ metrics_prometheus_port }}" }
metrics_local_programs: "{{ metrics_programs | list if metrics_is_server else ['node-exporter'] }}"
metrics_listen: "{{ node_address }}:{{ metrics_programs[metrics_name].port }}"
metrics_own_dir: "{{ metrics_dir }}/{{ metrics_name }}"

metrics_own_rules:
  groups: "{{ metrics_rules + query('file', *metrics_rule_files) | map('from_yaml') | map(attribute='groups') | flatten(1) }}"
# A fixed salt, or every run would report a change.
metrics_web:
  basic_auth_users:
    kplay: >-
      {{ metrics_password | string | password_hash('bcrypt', (('metrics salt:' ~ platform_secret) | hash('sha256'))[:21]
      ~ 'e', rounds=6) }}

# Each health check's alert, and the checks on the same host whose failure suppresses it.
metrics_alerts:
  containerd: { alert: ContainerdDown, after: [] }
  docker: { alert: DockerDown, after: [containerd] }
  etcd: { alert: EtcdDown, after: [containerd, docker] }
  kube-apiserver: { alert: ApiServerDown, after: [containerd, docker] }
  kube-controller-manager: { alert: ControllerManagerDown, after: [containerd, docker, kube-apiserver] }
  kube-scheduler: { alert: SchedulerDown, after: [containerd, docker, kube-apiserver] }
  haproxy: { alert: HaproxyDown, after: [containerd, docker] }
  keepalived: { alert: KeepalivedDown, after: [containerd, docker] }
  api-address: { alert: ApiAddressDown, after: [kube-apiserver, haproxy, keepalived] }
  kubelet: { alert: KubeletDown, after: [containerd, docker] }
  kube-proxy: { alert: KubeProxyDown, after: [containerd, docker] }
  flannel: { alert: FlannelDown, after: [containerd, docker] }
  pod-network: { alert: PodNetworkDown, after: [kube-proxy, flannel] }
  prometheus: { alert: PrometheusDown, after: [] }
  alertmanager: { alert: AlertmanagerDown, after: [] }
