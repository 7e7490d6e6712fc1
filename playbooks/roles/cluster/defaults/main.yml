# Settings that all cluster roles share. docs/reference/variables.md describes each of them.
# A cluster is named after its inventory file at bootstrap, and keeps that name (pki/tasks/cluster-name.yml).
kube_cluster: "{{ cluster_bootstrap_name | default(inventory_file | basename) }}"
# The directory on the controller with one cluster's CAs and their keys. Keep it out of git and back it up. If the inventory consists of
# several files, set both kube_cluster and pki_dir.
pki_dir: "{{ inventory_dir }}/pki/{{ cluster_pki_name | default(kube_cluster) }}"
# The directory on the controller for etcd snapshots.
etcd_backup_to: "{{ inventory_dir | default(lookup('env', 'PWD'), true) }}/backups"

# Per host: its Node name, its address in the cluster network, and the interface with that address (tasks/interface.yml).
node_name: "{{ inventory_hostname }}"
node_address: "{{ ansible_host | default(inventory_hostname) }}"
node_interface: "{{ cluster_interface | default('') }}"

# The set of defaults. `kplay init` writes 2: upstream images and release files. Inventories without it get 1: images from `registry`.
kube_defaults: 1
# Overrides of the default versions of upstream projects: {containerd: 2.4.2}.
artifact_versions: {}
# The leading dot keeps the lock file from being read as an inventory when `-i` names its directory.
artifact_lock: "{{ inventory_dir ~ '/.' ~ inventory_file | basename ~ '.lock.json' if inventory_file | default(none) else '' }}"

# The deployment mode: `docker` (docker run --restart=always), `systemd` (binaries under units), `systemd-docker` (docker run under units),
# `static-pods` (static pods of a kubelet under a unit), `self-hosted` (DaemonSets of the cluster itself), or `adopted` (as another
# installer set them up: adopt.yaml).
kube_pattern: "{{ 'static-pods' if kube_defaults | int >= 2 else 'docker' }}"
# The layers that kplay manages. Leave one out to bring your own load balancer, proxy, CNI or DNS.
kube_layers: "{{ ['loadbalancer', 'proxy', 'dns'] if kube_network == 'none' else ['loadbalancer', 'proxy', 'network', 'dns'] }}"
# The pod network: `flannel` or `cilium`, with NetworkPolicies and bandwidth limits, or `none`. Empty: flannel alone. `kplay init` writes `flannel`.
kube_network: ''
# Values of Cilium's Helm chart, merged over kplay's (role cilium).
cilium_values: {}
# Flags to add or override, by component: {kube-apiserver: {audit-log-maxage: 30}}. null removes a flag.
kube_flags: {}
# The secure settings of docs/guides/hardening.md. `kplay init` turns them on.
kube_hardening: false
# Sign approved CertificateSigningRequests for client certificates, with a CA of their own whose key is on the control plane nodes.
kube_csr_signing: "{{ kube_hardening }}"
# With kube_defaults 1, the one image that contains all Kubernetes components.
kube_image: "{{ registry }}/root/hyperkube:v{{ kube_version }}"
flannel_image: "{{ kube_upstream_images.flannel if kube_upstream else registry ~ '/root/flannel:0.26.7' }}"
coredns_image: "{{ kube_upstream_images.coredns if kube_upstream else registry ~ '/root/coredns:1.14.7' }}"
policies_image: "{{ kube_upstream_images['kube-network-policies'] }}"
cilium_image: "{{ kube_upstream_images.cilium }}"
cilium_operator_image: "{{ kube_upstream_images['cilium-operator'] }}"
metallb_controller_image: "{{ kube_upstream_images['metallb-controller'] }}"
metallb_speaker_image: "{{ kube_upstream_images['metallb-speaker'] }}"
runtime_pause_image: "{{ kube_upstream_images.pause if kube_upstream else registry ~ '/root/pause:3.10' }}"
loadbalancer_haproxy_image: "{{ kube_upstream_images.haproxy if kube_upstream else registry ~ '/root/haproxy:2.6.12' }}"
# Empty: the distribution's package. keepalived has no official image.
loadbalancer_keepalived_image: "{{ '' if kube_upstream else registry ~ '/root/keepalived:2.2.7' }}"
# Any HTTP server on port 8080, for canary pods and the smoke test.
kube_web_image: "{{ kube_upstream_images.agnhost if kube_upstream else registry ~ '/root/web:1' }}"
kube_web_args: "{{ ['serve-hostname', '--port=8080'] if kube_upstream and kube_web_image == kube_upstream_images.agnhost else [] }}"
# Whether control plane nodes get their role label, and their taint unless they are in [nodes].
kube_control_plane_taint: "{{ kube_upstream }}"
# Rotation of the logs of components that run in Docker. The kubelet and journald rotate the others.
runtime_log_max_size: 50m
runtime_log_max_files: 5
kube_dir: /etc/kubernetes
kube_pki: "{{ kube_dir }}/pki"

# The API's virtual IP (VIP), at which HAProxy serves all clients. The default is the address of the first control plane node.
kube_vip: "{{ kube_master_names.split(',')[1] | default('') }}"
kube_vip_port: 8443
kube_api_port: 6443
kube_server: "https://{{ kube_vip }}:{{ kube_vip_port }}"
# After a VIP failover, connections to the previous holder hang. By default API clients detect that after 30 + 15 seconds
# (k8s.io/apimachinery/pkg/util/net); these settings detect it sooner.
kube_client_env: { HTTP2_READ_IDLE_TIMEOUT_SECONDS: '5', HTTP2_PING_TIMEOUT_SECONDS: '5' }

kube_domain: cluster.local
kube_pod_cidr: 10.244.0.0/16
# Must be written with the network address. The first address is the Service `kubernetes`, the tenth the DNS Service.
kube_service_cidr: 10.96.0.0/16
# Dual stack is on if both are set. Each node then needs node_address_ipv6.
kube_pod_cidr_ipv6: ''
kube_service_cidr_ipv6: ''
node_address_ipv6: ''
kube_dns_address: "{{ kube_service_start }}{{ kube_service_offset | int + 10 }}"

# Namespaces that are isolated from one another (docs/guides/tenants.md).
kube_tenants: {}
# The addresses of LoadBalancer Services. MetalLB is installed if there are any.
metallb_addresses: []

# The configuration directory of application load balancers (role traffic), which may share a host with the API's load balancer.
traffic_dir: /etc/kplay-traffic

# Where the platform's parts listen. These are here and not in their roles, because the firewall rules include them.
# The VIP of the ingress: an unused address in the hosts' network.
ingress_address: ''
# Extra TCP ports of the VIP, each with the NodePort that it forwards to: {5432: 30432}.
ingress_tcp: {}
# The monitored hosts, and the nodes that run Prometheus and Alertmanager. Avoid etcd hosts: they would share etcd's disk.
metrics_hosts: >-
  {{ ['etcds', 'masters', 'nodes', 'registries', 'cephs'] | select('in', groups) | map('extract', groups) | flatten | unique }}
metrics_servers: "{{ metrics_nodes[:2] }}"
metrics_prometheus_port: 9090
metrics_alertmanager_port: 9093
metrics_gossip_port: 9094
metrics_exporter_port: 9100
registry_peer_port: 10501
# The platform's registry (role registry): its VIP and the prefix of its image names. `registry` may point at it.
registry_address: ''
registry_name: "{{ registry_address }}"
registry_port: 10500
registry_endpoint: "{{ registry_name }}:{{ registry_port }}"
# The controller manager and the scheduler use the local API server, which is never older than they are.
kube_local_server: "https://127.0.0.1:{{ kube_api_port }}"

# What the platform's parts run. These are here and not in their roles, because the lock file and bundles include them.
# Any of metrics-server, node-problem-detector and dashboard. An add-on that is taken off the list is uninstalled.
addons: [metrics-server, node-problem-detector]
# kplay ships no dashboard image.
addons_dashboard_image: ''
# A template with the objects of a third-party ingress controller.
ingress_controller: ''
# A file with Contour's CRDs, for an installation that has kplay's own subset of them (kube_defaults 1).
ingress_definitions: ''
addons_metrics_server_version: "{{ kube_default_versions['metrics-server'] if kube_upstream else '0.8.1' }}"
addons_metrics_server_image: >-
  {{ 'metrics-server' | kplay.cluster.image(addons_metrics_server_version) if kube_upstream
  else registry ~ '/root/metrics-server:v' ~ addons_metrics_server_version }}
addons_problem_detector_version: "{{ kube_default_versions['node-problem-detector'] if kube_upstream else '1.34.0' }}"
addons_problem_detector_image: >-
  {{ 'node-problem-detector' | kplay.cluster.image(addons_problem_detector_version) if kube_upstream
  else registry ~ '/root/node-problem-detector:v' ~ addons_problem_detector_version }}
ingress_contour_version: "{{ kube_default_versions.contour if kube_upstream else '1.33.8' }}"
ingress_contour_image: >-
  {{ 'contour' | kplay.cluster.image(ingress_contour_version) if kube_upstream
  else registry ~ '/root/contour:v' ~ ingress_contour_version }}
ingress_envoy_version: "{{ kube_default_versions.envoy if kube_upstream else '1.38.3' }}"
ingress_envoy_image: >-
  {{ 'envoy' | kplay.cluster.image(ingress_envoy_version) if kube_upstream
  else registry ~ '/root/envoy:v' ~ ingress_envoy_version }}
metrics_prometheus_version: "{{ kube_default_versions.prometheus if kube_upstream else '2.53.3' }}"
metrics_prometheus_image: >-
  {{ 'prometheus' | kplay.cluster.image(metrics_prometheus_version) if kube_upstream
  else registry ~ '/root/prometheus:v' ~ metrics_prometheus_version }}
metrics_alertmanager_version: "{{ kube_default_versions.alertmanager if kube_upstream else '0.28.1' }}"
metrics_alertmanager_image: >-
  {{ 'alertmanager' | kplay.cluster.image(metrics_alertmanager_version) if kube_upstream
  else registry ~ '/root/alertmanager:v' ~ metrics_alertmanager_version }}
metrics_exporter_version: "{{ kube_default_versions['node-exporter'] if kube_upstream else '1.9.0' }}"
metrics_exporter_image: >-
  {{ 'node-exporter' | kplay.cluster.image(metrics_exporter_version) if kube_upstream
  else registry ~ '/root/node-exporter:v' ~ metrics_exporter_version }}
metrics_state_version: "{{ kube_default_versions['kube-state-metrics'] if kube_upstream else '2.20.0' }}"
metrics_state_image: >-
  {{ 'kube-state-metrics' | kplay.cluster.image(metrics_state_version) if kube_upstream
  else registry ~ '/root/kube-state-metrics:v' ~ metrics_state_version }}
ceph_version: "{{ kube_default_versions.ceph if kube_upstream else '18.2.7' }}"
ceph_image: >-
  {{ 'ceph' | kplay.cluster.image(ceph_version) if kube_upstream
  else registry ~ '/root/ceph:v' ~ ceph_version }}
# Changing the image remounts CephFS on every node, and drains the nodes whose pods use it.
storage_client_image: "{{ ceph_image }}"
storage_provisioner_version: "{{ kube_default_versions['local-path-provisioner'] if kube_upstream else '0.0.37' }}"
storage_provisioner_image: >-
  {{ 'local-path-provisioner' | kplay.cluster.image(storage_provisioner_version) if kube_upstream
  else registry ~ '/root/local-path-provisioner:v' ~ storage_provisioner_version }}
registry_version: "{{ kube_default_versions.registry if kube_upstream else '2.8.3' }}"
registry_image: >-
  {{ 'registry' | kplay.cluster.image(registry_version) if kube_upstream
  else registry ~ '/root/registry:' ~ registry_version }}
registry_redis_version: "{{ kube_default_versions.redis if kube_upstream else '7.0.15' }}"
registry_redis_image: >-
  {{ 'redis' | kplay.cluster.image(registry_redis_version) if kube_upstream
  else registry ~ '/root/redis:' ~ registry_redis_version }}
# For images.yaml, on a host that has no crane executable.
images_crane_version: "{{ kube_default_versions.crane if kube_upstream else '0.21.6' }}"
images_crane_image: >-
  {{ 'crane' | kplay.cluster.image(images_crane_version) if kube_upstream
  else registry ~ '/root/crane:' ~ images_crane_version }}
# With `source: mounted`, an application's built source is shipped in this minimal image.
build_carrier_image: "{{ kube_upstream_images.busybox if kube_upstream else registry ~ '/root/busybox:1' }}"
# The nodes that run Kafka (none, one or three) and OpenSearch (one to nine). Their data is on local disks.
logs_brokers: "{{ groups['log_brokers'] | default([]) }}"
logs_stores: "{{ groups['log_stores'] | default([]) }}"
logs_kafka_version: "{{ kube_default_versions.kafka if kube_upstream else '4.4.0' }}"
logs_kafka_image: >-
  {{ 'kafka' | kplay.cluster.image(logs_kafka_version) if kube_upstream
  else registry ~ '/root/kafka:' ~ logs_kafka_version }}
logs_opensearch_version: "{{ kube_default_versions.opensearch if kube_upstream else '2.19.6' }}"
logs_opensearch_image: >-
  {{ 'opensearch' | kplay.cluster.image(logs_opensearch_version) if kube_upstream
  else registry ~ '/root/opensearch:' ~ logs_opensearch_version }}
logs_haproxy_image: "{{ loadbalancer_haproxy_image }}"
# With kube_defaults 2: the collectors and indexers, and the indexers' sidecar that applies the retention.
logs_agent_image: "{{ kube_upstream_images['opentelemetry-collector'] }}"
logs_curl_image: "{{ kube_upstream_images.curl }}"
