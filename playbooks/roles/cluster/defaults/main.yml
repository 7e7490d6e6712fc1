# What the roles of a cluster agree on. docs/reference/variables.md describes each variable.
# A cluster is founded under the name of its inventory's file, and keeps the name that it was founded under (role pki, name.yml).
kube_cluster: "{{ cluster_bootstrap_name | default(inventory_file | basename) }}"
# Where the authorities are kept on the controller, keys included: out of git, one folder a cluster. Back it up. Where the inventory is several
# files, set both.
pki_dir: "{{ inventory_dir }}/pki/{{ cluster_pki_name | default(kube_cluster) }}"
# Where snapshots of etcd are kept on the controller.
etcd_backup_to: "{{ inventory_dir | default(lookup('env', 'PWD'), true) }}/backups"

# Who speaks for the API where nobody was asked yet (tasks_from: api): a master of this play.
cluster_master: "{{ (groups['masters'] | intersect(ansible_play_hosts) + groups['masters']) | first }}"

# Each host's own: its name as a Node, its address in the cluster's network, and the interface that has that address (tasks_from: interface).
node_name: "{{ inventory_hostname }}"
node_address: "{{ ansible_host | default(inventory_hostname) }}"
node_interface: "{{ cluster_interface | default('') }}"

# Which set of defaults the cluster has. `kplay init` writes 2: upstream's images and release files. Inventories without it have 1: images from `registry`.
kube_defaults: 1
# Other versions of upstream projects than those of the defaults: {containerd: 2.4.2}.
artifact_versions: {}
# The leading dot keeps it from being read as an inventory when `-i` names its directory.
artifact_lock: "{{ inventory_dir ~ '/.' ~ inventory_file | basename ~ '.lock.json' if inventory_file | default(none) else '' }}"

# How components run: `docker` (docker run --restart=always), `systemd` (binaries under units), `systemd-docker` (docker run under units),
# `static-pods` (pods of a kubelet that is under a unit), `self-hosted` (objects of the cluster itself), or `adopted` (as somebody else set them up:
# adopt.yaml).
kube_pattern: "{{ 'static-pods' if kube_defaults | int >= 2 else 'docker' }}"
# What of a cluster is kplay's. Whoever has a load balancer, a network or a DNS of their own takes it out.
kube_layers: [loadbalancer, proxy, network, dns]
# Flags of components, beside those that they have or in their place: {kube-apiserver: {audit-log-maxage: 30}}. null takes one away.
kube_flags: {}
# The version that components are started with. A rollback sets it; it cannot set kube_version, which may come from -e.
kube_release: "{{ kube_version }}"
# With kube_defaults 1, the one image that has all programs of Kubernetes.
kube_image: "{{ registry }}/root/hyperkube:v{{ kube_version }}"
flannel_image: "{{ kube_upstream_images.flannel if kube_upstream else registry ~ '/root/flannel:0.26.7' }}"
coredns_image: "{{ kube_upstream_images.coredns if kube_upstream else registry ~ '/root/coredns:1.14.7' }}"
runtime_pause_image: "{{ kube_upstream_images.pause if kube_upstream else registry ~ '/root/pause:3.10' }}"
loadbalancer_haproxy_image: "{{ kube_upstream_images.haproxy if kube_upstream else registry ~ '/root/haproxy:2.6.12' }}"
# Empty: the distribution's package. keepalived has no official image.
loadbalancer_keepalived_image: "{{ '' if kube_upstream else registry ~ '/root/keepalived:2.2.7' }}"
# Any server that answers on port 8080: tests of nodes and of the whole cluster run it.
kube_web_image: "{{ kube_upstream_images.agnhost if kube_upstream else registry ~ '/root/web:1' }}"
kube_web_args: "{{ ['serve-hostname', '--port=8080'] if kube_upstream and kube_web_image == kube_upstream_images.agnhost else [] }}"
# Whether control plane nodes get their role label, and their taint unless they are in [nodes].
kube_control_plane_taint: "{{ kube_upstream }}"
# Rotation of the logs of components that run in Docker. The kubelet and journald rotate the others.
runtime_log_max_size: 50m
runtime_log_max_files: 5
kube_dir: /etc/kubernetes
kube_pki: "{{ kube_dir }}/pki"

# Where all of the cluster reach the API: haproxy on the master that holds the address. Without a virtual one it is the first master's.
kube_vip: "{{ kube_master_names.split(',')[1] | default('') }}"
kube_vip_port: 8443
kube_api_port: 6443
kube_server: "https://{{ kube_vip }}:{{ kube_vip_port }}"
# A master that loses the address still has connections to it, which end at itself and which nobody answers. Clients of the API notice such a one
# after 30 seconds and 15 more (k8s.io/apimachinery/pkg/util/net); these say sooner.
kube_client_env: { HTTP2_READ_IDLE_TIMEOUT_SECONDS: '5', HTTP2_PING_TIMEOUT_SECONDS: '5' }
# Where a master's own controller manager and scheduler reach it: the apiserver beside them, which is never older than they are.
kube_local_server: "https://127.0.0.1:{{ kube_api_port }}"

# Who is there once those that leave have left (scale-in.yaml).
kube_masters: "{{ groups['masters'] | difference((leaving | default('')).split(',')) }}"
kube_etcds: "{{ groups['etcds'] | difference((leaving | default('')).split(',')) }}"

kube_domain: cluster.local
kube_pod_cidr: 10.244.0.0/16
# Written with the network's own address; its first is the service `kubernetes`, its tenth the DNS.
kube_service_cidr: 10.96.0.0/16
kube_service_address: "{{ kube_service_start }}{{ kube_service_offset | int + 1 }}"
kube_dns_address: "{{ kube_service_start }}{{ kube_service_offset | int + 10 }}"

# How clients speak to etcd. Set etcd_tls in the inventory, where guards see it.
kube_etcd_scheme: "{{ 'https' if etcd_tls | default(kube_upstream) | bool else 'http' }}"

# Where balancers of applications have what they read (role traffic). They may run beside the cluster's own.
traffic_dir: /etc/kplay-traffic

# The platform's registry (role registry): the address that its hosts share, and what the names of its images begin with. `registry` may be this one.
registry_address: ''
registry_name: "{{ registry_address }}"
registry_port: 10500
registry_endpoint: "{{ registry_name }}:{{ registry_port }}"
