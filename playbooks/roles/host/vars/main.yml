# Programs whose package has another name.
host_package_names:
  apt:
    apparmor_parser: apparmor
    docker: docker.io
    dockerd: docker.io
    ip: iproute2
    modprobe: kmod
    mountpoint: util-linux
    nft: nftables
    nsenter: util-linux
    pidof: sysvinit-utils
    chattr: e2fsprogs
    ss: iproute2
    sysctl: procps
  dnf:
    conntrack: conntrack-tools
    containerd: containerd.io
    docker: docker-ce-cli
    dockerd: docker-ce
    ip: iproute
    iptables: iptables-nft
    modprobe: kmod
    mount: util-linux
    mountpoint: util-linux
    nft: nftables
    nsenter: util-linux
    pidof: procps-ng
    chattr: e2fsprogs
    ss: iproute
    sysctl: procps-ng

# apt and dnf read the lower-case names only.
host_package_environment: >-
  {{ {'http_proxy': artifact_proxy, 'https_proxy': artifact_proxy, 'no_proxy': [artifact_no_proxy | default([], true)] | flatten | join(',')}
  if artifact_proxy | default('') else {} }}

# YAML reads a bare `off` as false.
host_disables_swap: "{{ host_swap | string | lower in ['off', 'false'] }}"

# Each module, and a test that the kernel has its feature. The kernel loads vxlan and the modules of iptables on first use.
host_modules:
  overlay: grep -qw overlay /proc/filesystems
  br_netfilter: test -e /proc/sys/net/bridge/bridge-nf-call-iptables
  nf_conntrack: test -e /proc/sys/net/netfilter/nf_conntrack_max
# All of them are set to 1.
host_sysctls: >-
  {{ ['net.ipv4.ip_forward', 'net.bridge.bridge-nf-call-iptables']
  + (['net.ipv6.conf.all.forwarding', 'net.bridge.bridge-nf-call-ip6tables'] if kube_is_dual_stack else []) }}
# A line that sets one of them to 0, in any spelling. conf.all.forwarding is another name of ip_forward.
host_sysctl_conflict: >-
  ^([[:space:]]*-?net[./](ipv4[./](ip_forward|conf[./]all[./]forwarding)|bridge[./]bridge-nf-call-iptables)[[:space:]]*=[[:space:]]*)0
host_fstab_swap: ^[[:space:]]*[^#[:space:]]+[[:space:]]+[^[:space:]]+[[:space:]]+swap([[:space:]]|$)

# Prints the package manager. Debian can have dnf installed as a tool, and Fedora apt,
# so the database that has the system's packages decides.
host_find_package_manager: >-
  if [ -s /var/lib/dpkg/status ] && command -v apt-get >/dev/null; then echo apt; elif command -v dnf >/dev/null; then echo dnf; else echo none; fi
host_package_manager: "{{ host_programs_probe.stdout_lines[0] }}"

# The input of src/cluster/firewall/ports.ts. A part that leaves platform_parts keeps running, so those that serve workloads keep their ports.
host_firewall_groups:
  etcds: "{{ groups['etcds'] | default([]) }}"
  masters: "{{ groups['masters'] | default([]) }}"
  nodes: "{{ groups['nodes'] | default([]) }}"
  cephs: "{{ groups['cephs'] | default([]) }}"
  registries: "{{ groups['registries'] | default([]) }}"
  ingresses: "{{ kube_ingress_hosts if ingress_address and not ingress_uses_metallb else [] }}"
  monitored: "{{ metrics_hosts if 'metrics' in platform_parts | default([]) else [] }}"
  metricsServers: "{{ metrics_servers if 'metrics' in platform_parts | default([]) else [] }}"
host_cluster_network:
  members: "{{ host_cluster_members }}"
  layers: "{{ kube_layers }}"
  apiPort: "{{ kube_api_port }}"
  vipPort: "{{ kube_vip_port }}"
  kubeletPort: "{{ (node_kubelet_config | default({})).port | default(10250) }}"
  vxlanPort: "{{ cilium_values.tunnelPort | default(8472, true) if kube_has_cilium else flannel_port | default(8472) }}"
  hasCilium: "{{ kube_has_cilium }}"
  hasMetallb: "{{ kube_has_metallb }}"
  nodePorts: "{{ (kube_flags['kube-apiserver'] | default({}))['service-node-port-range'] | default('30000-32767', true) }}"
  podCidr: "{{ kube_pod_cidr }}"
  serviceCidr: "{{ kube_service_cidr }}"
  registryPort: "{{ registry_port }}"
  registryPeerPort: "{{ registry_peer_port }}"
  ingressPorts: "{{ [80, 443] + ingress_tcp | list }}"
  metricsPorts: ["{{ metrics_prometheus_port }}", "{{ metrics_alertmanager_port }}"]
  gossipPort: "{{ metrics_gossip_port }}"
  exporterPort: "{{ metrics_exporter_port }}"
