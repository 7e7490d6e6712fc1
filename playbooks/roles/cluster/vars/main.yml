kube_upstream: "{{ kube_defaults | int >= 2 }}"
kube_is_hardened: "{{ kube_hardening | bool }}"
kube_signs_csrs: "{{ kube_csr_signing | bool and kube_pattern != 'adopted' }}"
# The mode of the control plane's manifests and of the kubelet's configuration.
kube_file_mode: "{{ '0600' if kube_is_hardened else '0644' }}"
kube_chosen_versions: >-
  {{ artifact_versions | combine({'kubernetes': kube_release} if kube_version is defined else {},
  {'etcd': hostvars[kube_etcd_host].etcd_version | regex_replace('-[0-9]+$')} if hostvars[kube_etcd_host].etcd_version is defined else {},
  {'contour': ingress_contour_version} if kube_has_contour else {}) }}
kube_default_versions: "{{ artifact_versions | kplay.cluster.versions }}"
kube_parts: "{{ platform_parts | default([]) }}"
# The variables of etcd may be set for [etcds] alone.
kube_etcd_host: "{{ inventory_hostname if 'etcds' in group_names else groups['etcds'] | default([]) | first | default(inventory_hostname) }}"
# The version of each project, and upstream's image of each component (src/cluster/artifacts/table.ts).
kube_versions: "{{ kube_chosen_versions | kplay.cluster.versions }}"
kube_upstream_images: "{{ kube_chosen_versions | kplay.cluster.images }}"
kube_images: >-
  {{ kube_upstream_images if kube_upstream
  else dict(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy', 'kubelet']
  | product([kube_image | replace(kube_version, kube_release)])) }}
# The images that the lock file pins and a bundle contains.
kube_needed_images: >-
  {{ [hostvars[kube_etcd_host].etcd_image | default(kube_upstream_images.etcd), runtime_pause_image, kube_web_image]
  + ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] | map('extract', kube_images) | list
  + kube_layers | select('in', kube_layer_images) | map('extract', kube_layer_images) | flatten + kube_addon_images
  + kube_part_images }}
# The images that this host pulls for pods that it may have to run.
kube_addon_images: >-
  {{ ([policies_image] if kube_has_policies else []) + ([cilium_image, cilium_operator_image] if kube_has_cilium else [])
  + ([metallb_controller_image, metallb_speaker_image] if kube_has_metallb else []) + kube_platform_pod_images }}
kube_platform_pod_images: >-
  {{ (addons | select('in', kube_addons) | map('extract', kube_addons) | select | list if 'addons' in kube_parts else [])
  + ([ingress_contour_image] + ([ingress_envoy_image] if inventory_hostname in kube_ingress_hosts else []) if kube_has_contour else [])
  + ([metrics_state_image] if 'metrics' in kube_parts else []) + ([storage_provisioner_image, storage_client_image] if kube_storage else [])
  + (kube_logs_images if 'logs' in kube_parts and kube_upstream else []) + kube_chart_images }}
# The platform's images that only some hosts run.
kube_part_images: >-
  {{ ([loadbalancer_haproxy_image] if 'ingress' in kube_parts else []) + ([ingress_envoy_image] if kube_has_contour else [])
  + ([metrics_prometheus_image, metrics_alertmanager_image, metrics_exporter_image] if 'metrics' in kube_parts else [])
  + ([ceph_image] if kube_storage and groups['cephs'] | default([]) else [])
  + ([registry_image, registry_redis_image, loadbalancer_haproxy_image, images_crane_image] if 'registry' in kube_parts else [])
  + ((kube_broker_images if logs_brokers else []) + (kube_store_images if logs_stores else []) if 'logs' in kube_parts else [])
  + ([build_carrier_image] if 'delivery' in kube_parts else []) }}
kube_logs_images: >-
  {{ [logs_agent_image, logs_curl_image] + (kube_broker_images if inventory_hostname in logs_brokers else [])
  + (kube_store_images if inventory_hostname in logs_stores else []) }}
kube_broker_images: ["{{ logs_kafka_image }}"]
kube_store_images: ["{{ logs_opensearch_image }}", "{{ logs_haproxy_image }}"]
kube_addons:
  metrics-server: "{{ addons_metrics_server_image }}"
  node-problem-detector: "{{ addons_problem_detector_image }}"
  dashboard: "{{ addons_dashboard_image }}"
kube_has_contour: "{{ 'ingress' in kube_parts and not ingress_controller }}"
kube_needs_contour_crds: "{{ kube_upstream and kube_has_contour and not ingress_definitions }}"
kube_ingress_hosts: "{{ groups['ingresses'] | default(groups['masters'], true) }}"
# MetalLB announces an address of its pool, so the ingress needs no HAProxy and keepalived.
ingress_uses_metallb: "{{ ingress_address | kplay.cluster.is_in_pool(metallb_addresses) }}"
metrics_nodes: "{{ (groups['nodes'] | default([]) + groups['masters'] | default([])) | unique }}"
kube_chart_images: "{{ platform_charts | default([], true) | map(attribute='images', default=[]) | flatten | unique | list }}"
kube_layer_images:
  loadbalancer: "{{ loadbalancer_haproxy_image }}"
  proxy: "{{ kube_images['kube-proxy'] }}"
  network: "{{ [flannel_image] if kube_has_flannel else [] }}"
  dns: "{{ coredns_image }}"
# How each program is started in its image: by name in the user's own images, and by path in upstream's, where some are outside PATH.
kube_programs: "{{ kube_upstream_programs if kube_upstream else dict(kube_upstream_programs | zip(kube_upstream_programs)) }}"
kube_upstream_programs:
  kube-apiserver: /usr/local/bin/kube-apiserver
  kube-controller-manager: /usr/local/bin/kube-controller-manager
  kube-scheduler: /usr/local/bin/kube-scheduler
  kube-proxy: /usr/local/bin/kube-proxy
  coredns: /coredns
  flanneld: /opt/bin/flanneld
  haproxy: /usr/local/sbin/haproxy
  prometheus: /bin/prometheus
  alertmanager: /bin/alertmanager
  registry: /bin/registry
# An absolute path, because sudo's PATH lacks /usr/local/bin on RHEL.
kube_ctr: "{{ '/usr/local/bin/ctr' if kube_upstream else 'ctr' }} --namespace k8s.io"
# Whether kplay installs containerd on this host, through which locked images arrive.
kube_has_runtime: "{{ group_names | intersect(['etcds', 'masters', 'nodes', 'cephs', 'registries']) | length > 0 }}"
# Some of the platform's parts need Docker in every deployment mode.
runtime_has_docker: >-
  {{ not kube_upstream or kube_pattern in ['docker', 'systemd-docker']
  or kube_parts | intersect(['storage', 'registry', 'delivery']) | length > 0 }}
# Behind a stub resolver on the loopback, systemd-resolved and NetworkManager keep the real DNS servers in a file of their own.
kube_resolver_probe: grep -s nameserver /etc/resolv.conf /run/systemd/resolve/resolv.conf /run/NetworkManager/no-stub-resolv.conf || true
# Marks a host that has kube_defaults 2.
kube_defaults_file: /etc/kubernetes/kplay-defaults

kube_has_flannel: "{{ kube_network != 'cilium' and 'network' in kube_layers }}"
kube_has_cilium: "{{ kube_network == 'cilium' and 'network' in kube_layers }}"
# Whether flannel gets its NetworkPolicy controller and bandwidth limits.
kube_has_policies: "{{ kube_network == 'flannel' and 'network' in kube_layers }}"
kube_has_metallb: "{{ metallb_addresses | length > 0 }}"
kube_needs_helm: "{{ kube_has_cilium or platform_charts | default(none) is not none }}"
kube_is_dual_stack: "{{ kube_pod_cidr_ipv6 | default('', true) != '' }}"
# As Kubernetes' flags take them: IPv4 first.
kube_pod_cidrs: "{{ [kube_pod_cidr, kube_pod_cidr_ipv6] | select | join(',') }}"
kube_service_cidrs: "{{ [kube_service_cidr, kube_service_cidr_ipv6] | select | join(',') }}"

# A single control plane node serves the API on its own address, which keepalived must not manage: it removes its addresses when it starts.
kube_has_vip: "{{ kube_vip not in kube_master_names.split(',') }}"
# The client certificate for health checks of API servers that refuse anonymous requests.
kube_api_is_anonymous: "{{ (kube_flags['kube-apiserver'] | default({}))['anonymous-auth'] | default(true) | string | lower != 'false' }}"
kube_api_cert: "{{ omit if kube_api_is_anonymous else kube_pki ~ '/apiserver-kubelet-client.crt' }}"
kube_api_key: "{{ omit if kube_api_is_anonymous else kube_pki ~ '/apiserver-kubelet-client.key' }}"
kube_api_curl_options: "{{ '' if kube_api_is_anonymous else ' --cert ' ~ kube_api_cert ~ ' --key ' ~ kube_api_key }}"

# The hardened settings (src/cluster/hardening/settings.ts): flags by component, and the kubelet's configuration.
kube_hardened: "{{ kube_is_hardened | kplay.cluster.hardening }}"

# The names and addresses of all control plane nodes, as NAME,ADDRESS,NAME,ADDRESS,…
kube_master_names: >-
  {% for host in groups['masters'] | default([]) -%}
  {{ hostvars[host].node_name | default(host) }},{{ hostvars[host].node_address | default(hostvars[host].ansible_host | default(host)) }}
  {%- if not loop.last %},{% endif %}{% endfor %}

kube_service_start: "{{ kube_service_cidr | regex_replace('[0-9]+/.*$', '') }}"
kube_service_offset: "{{ kube_service_cidr.split('/')[0].split('.')[-1] }}"

# The health check of each component, as shell commands for component/templates/probe.sh.j2. keepalived's check requires the VIP to respond
# only while the local API server is ready, and prints to stderr whether this host has the VIP.
kube_master_probes: "{{ kube_all_master_probes | dict2items | rejectattr('key', 'in', kube_unmanaged_components) | items2dict }}"
kube_node_probes: "{{ kube_all_node_probes | dict2items | rejectattr('key', 'in', kube_unmanaged_components) | items2dict }}"
kube_all_master_probes:
  haproxy: >-
    answers https://127.0.0.1:{{ loadbalancer_admin_port | default(8405) }}/
    --cert {{ kube_pki }}/apiserver-kubelet-client.crt --key {{ kube_pki }}/apiserver-kubelet-client.key
  keepalived: >-
    ip -4 -o address show to {{ kube_vip }}/32 >&2; runs keepalived &&
    { ! answers https://127.0.0.1:{{ kube_api_port }}/readyz{{ kube_api_curl_options }} || answers {{ kube_server }}/readyz{{ kube_api_curl_options }}; }
  kube-apiserver: answers https://127.0.0.1:{{ kube_api_port }}/readyz{{ kube_api_curl_options }}
  kube-controller-manager: answers https://127.0.0.1:10257/healthz
  kube-scheduler: answers https://127.0.0.1:10259/healthz
kube_all_node_probes:
  kubelet: answers http://127.0.0.1:{{ (node_kubelet_config | default({})).healthzPort | default(10248) }}/healthz
  kube-proxy: answers {{ kube_proxy_health_url }}
  flannel: runs flanneld
kube_proxy_health_url: http://127.0.0.1:{{ ((node_proxy_config | default({})).healthzBindAddress | default(':10256')).split(':') | last }}/healthz
# The deployment modes in which components run as pods, and the components that run under systemd units regardless.
kube_runs_pods: "{{ kube_pattern in ['static-pods', 'self-hosted'] }}"
kube_units: >-
  {{ (['kubelet'] if kube_runs_pods or kube_upstream else []) + (['haproxy'] if kube_pattern == 'self-hosted' else [])
  + (['keepalived'] if kube_pattern == 'self-hosted' or kube_upstream else []) }}
# The components of the layers that kplay does not manage.
kube_unmanaged_components: >-
  {{ {'loadbalancer': ['haproxy', 'keepalived'], 'proxy': ['kube-proxy']} | dict2items | rejectattr('key', 'in', kube_layers)
  | map(attribute='value') | flatten + ([] if kube_has_flannel else ['flannel']) + ([] if kube_has_vip else ['keepalived']) }}
# The certificate files that each component reads only at startup. Components reload all other certificates by themselves.
kube_read_at_start:
  etcd: [etcd/ca.crt]
  kube-apiserver: [ca.crt, etcd/ca.crt, front-proxy-ca.crt, sa.pub, sa.key]
  haproxy: [ca.crt, apiserver.crt, apiserver-kubelet-client.crt]
  kube-controller-manager: [ca.crt, sa.key, ../controller-manager.conf]
  kube-scheduler: [ca.crt, ../scheduler.conf]
  kubelet: [ca.crt, kubelet.crt]
  kube-proxy: [ca.crt]
  flanneld: [ca.crt]
# The components that failed their last health check (component/tasks/probe.yml).
component_unhealthy: "{{ (component_probe_result | default({})).stdout_lines | default([]) | map('split', ' ') | map('last') | list }}"

# If the platform has storage (role storage): the CephFS mount point on every node, and the client's configuration directory.
kube_storage: "{{ 'storage' in platform_parts | default([]) }}"
kube_cephfs: /mnt/cephfs
kube_cephfs_dir: /etc/kplay-cephfs
# With kube_defaults 2 the kubelet runs on the host, so storage changes no component.
kube_mounts_storage: "{{ kube_storage and not kube_upstream }}"
# The host paths that the kubelet and the controller manager need for block volumes. Requires tasks/modprobe.yml.
kube_storage_reads: >-
  {{ (['/sbin/modprobe'] if cluster_modprobe.stat.exists else []) + ['/lib/modules', '/dev'] if kube_mounts_storage else [] }}

# The host that API requests are delegated to: a control plane node of this play, until tasks/api.yml has found one that is ready.
cluster_master: "{{ (groups['masters'] | select('in', ansible_play_hosts) | list + groups['masters']) | first }}"

# The version that components are started with. A rollback sets this variable because it cannot override a kube_version from -e.
kube_release: "{{ kube_version }}"

# The hosts that remain once scale-in.yaml has removed those in `leaving`.
kube_masters: "{{ groups['masters'] | difference((leaving | default('')).split(',')) }}"
kube_etcds: "{{ groups['etcds'] | difference((leaving | default('')).split(',')) }}"

kube_service_address: "{{ kube_service_start }}{{ kube_service_offset | int + 1 }}"

# The URL scheme of etcd clients. Set etcd_tls in the inventory, where guards can read it.
kube_etcd_scheme: "{{ 'https' if etcd_tls | default(kube_upstream) | bool else 'http' }}"
