# The settings of one host that the checks (src/cluster/preflight) need. The defaults repeat those of roles that are not loaded yet.
preflight_settings:
  name: "{{ inventory_hostname }}"
  node_name: "{{ node_name }}"
  node_address: "{{ node_address }}"
  inspection: "{{ preflight_inspection.output }}"
  clock_offset: "{{ preflight_inspection.clock_offset }}"
  node_interface: "{{ node_interface | default('', true) }}"
  etcd_interface: "{{ etcd_interface | default('', true) }}"
  node_address_ipv6: "{{ node_address_ipv6 | default('', true) }}"
  host_swap: "{{ host_swap | default('off' if kube_upstream else 'keep') }}"
  host_selinux: "{{ host_selinux | default('keep') }}"
  host_firewall: "{{ host_firewall | default('open' if kube_upstream else 'keep') }}"
  fail_swap_on: "{{ (node_kubelet_config | default({})).failSwapOn | default(true) }}"
  fail_cgroup_v1: "{{ (kube_flags.kubelet | default({}))['fail-cgroupv1'] | default((node_kubelet_config | default({})).failCgroupV1 | default(true)) }}"
  ports: "{{ preflight_ports }}"
  min_free_mb: "{{ preflight_min_free_mb }}"
  max_clock_skew: "{{ preflight_max_clock_skew }}"
  artifact_problems: "{{ artifacts_problems | default([]) }}"

preflight_cluster:
  operation: "{{ 'upgrade' if preflight_upgrades | default(false) else 'bootstrap' if preflight_may_bootstrap | bool else 'join' }}"
  # Set by migrate.yaml.
  migrates: "{{ preflight_migrates | default(false) }}"
  defaults: "{{ kube_defaults }}"
  pattern: "{{ kube_pattern }}"
  layers: "{{ kube_layers }}"
  kube_version: "{{ kube_version }}"
  containerd_version: "{{ kube_versions.containerd if kube_upstream else '' }}"
  vip: "{{ kube_vip }}"
  vip_port: "{{ kube_vip_port }}"
  api_port: "{{ kube_api_port }}"
  pod_cidr: "{{ kube_pod_cidr }}"
  node_cidr_mask_size: "{{ preflight_controller_flags['node-cidr-mask-size'] | default(preflight_controller_flags['node-cidr-mask-size-ipv4'] | default(24)) }}"
  service_cidr: "{{ kube_service_cidr }}"
  pod_cidr_ipv6: "{{ kube_pod_cidr_ipv6 | default('', true) }}"
  service_cidr_ipv6: "{{ kube_service_cidr_ipv6 | default('', true) }}"
  network: "{{ kube_network | default('', true) }}"
  has_tenants: "{{ kube_tenants | length > 0 }}"
  metallb_addresses: "{{ metallb_addresses }}"
  etcd_tls: "{{ hostvars[groups['etcds'] | default([]) | first | default(inventory_hostname)].etcd_tls | default(kube_etcd_scheme == 'https') }}"
  registry: "{{ registry | default('') }}"
  registry_scheme: "{{ runtime_registry_scheme | default('https' if registry | default('') == registry_endpoint and platform_secret | default('') else 'http') }}"
  etcds: "{{ groups['etcds'] | default([]) }}"
  masters: "{{ groups['masters'] | default([]) }}"
  nodes: "{{ groups['nodes'] | default([]) }}"
  inventory: "{{ preflight_inventory }}"
  hosts: "{{ ansible_play_hosts_all | map('extract', hostvars, 'preflight_host') | select('defined') | list }}"

preflight_controller_flags: "{{ kube_flags['kube-controller-manager'] | default({}) }}"
preflight_inventory: >-
  {%- set hosts = [] -%}
  {%- for name in (groups['masters'] | default([]) + groups['etcds'] | default([]) + groups['nodes'] | default([])) | unique -%}
  {%- set own = hostvars[name] -%}
  {%- set _ = hosts.append({'name': name, 'node_name': own.node_name | default(name, true), 'node_address': own.node_address | default(own.ansible_host | default(name))}) -%}
  {%- endfor -%}
  {{ hosts }}
# By host: the output of its probes, and why it could not be inspected.
preflight_probed: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['preflight_probe', 'output']) | map('default', ''))) }}"
preflight_failures: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, 'preflight_failure') | map('default', ''))) }}"

# Whether etcd may be bootstrapped afterwards. False when hosts join a running cluster.
preflight_may_bootstrap: true
# etcd_version may be set for [etcds] only.
preflight_etcd: "{{ hostvars[groups['etcds'][0]].etcd_version }}"
