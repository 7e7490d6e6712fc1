# What the roles of a cluster agree on. The inventory says kube_version, kube_vip and registry; everything else has a default.
# A cluster is founded under the name of its inventory's file, and keeps the name that it was founded under (role pki, name.yml).
kube_cluster: "{{ cluster_founded_as | default(inventory_file | basename) }}"
# Where the authorities are kept on the controller, keys included: out of git, one folder a cluster. Back it up. Where the inventory is several
# files, set both.
pki_dir: "{{ inventory_dir }}/pki/{{ cluster_folder | default(kube_cluster) }}"

# Who speaks for the API where nobody was asked yet (tasks_from: api): a master of this play.
cluster_master: "{{ (groups['masters'] | intersect(ansible_play_hosts) + groups['masters']) | first }}"

# Each host's own: its name as a Node, the address the others reach it by, and the interface that has it.
node_name: "{{ inventory_hostname }}"
node_address: "{{ ansible_host | default(inventory_hostname) }}"
node_interface: eth0

# Which set of defaults the cluster has. `kplay init` writes 2: upstream's images and release files. Inventories without it have 1: images from `registry`.
kube_defaults: 1
# Other versions of upstream projects than those of the defaults: {containerd: 2.4.2}.
artifact_versions: {}

# How components run: `docker` (docker run --restart=always), `systemd` (binaries under units), `systemd-docker` (docker run under units),
# `static-pods` (pods of a kubelet that is under a unit), `self-hosted` (objects of the cluster itself), or `adopted` (as somebody else set them up:
# adopt.yaml).
kube_pattern: docker
# What of a cluster is kplay's. Whoever has a load balancer, a network or a DNS of their own takes it out.
kube_layers: [loadbalancer, proxy, network, dns]
# Flags of components, beside those that they have or in their place: {kube-apiserver: {audit-log-maxage: 30}}. null takes one away.
kube_flags: {}
kube_image: "{{ registry }}/root/hyperkube:v{{ kube_version }}"
flannel_image: "{{ registry }}/root/flannel:0.26.7"
loadbalancer_haproxy_image: "{{ registry }}/root/haproxy:2.6.12"
loadbalancer_keepalived_image: "{{ registry }}/root/keepalived:2.2.7"
# Any server that answers on port 8080: tests of nodes and of the whole cluster run it.
kube_web_image: "{{ registry }}/root/web:1"
kube_web_args: []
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

# How clients speak to etcd; etcd_tls is said in the inventory.
kube_etcd_scheme: "{{ 'https' if etcd_tls | default(false) | bool else 'http' }}"

# Where balancers of applications have what they read (role traffic). They may run beside the cluster's own.
traffic_dir: /etc/kplay-traffic

# The platform's registry (role registry): the address that its hosts share, and what the names of its images begin with. `registry` may be this one.
registry_address: ''
registry_name: "{{ registry_address }}"
registry_port: 10500
registry_endpoint: "{{ registry_name }}:{{ registry_port }}"
