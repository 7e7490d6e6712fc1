# kubespray's offline mode (its docs/operations/offline-environment.md): all artifacts come from the lab. `gateway` is given on the command line.
registry_host: "{{ gateway }}:10500"
files_repo: "http://{{ gateway }}:10501"
github_url: "{{ files_repo }}/github.com"
dl_k8s_io_url: "{{ files_repo }}/dl.k8s.io"
kube_image_repo: "{{ registry_host }}/root"
containerd_registries_mirrors:
  - prefix: "{{ registry_host }}"
    server: "http://{{ registry_host }}"
    mirrors: [{ host: "http://{{ registry_host }}", capabilities: [pull, resolve] }]

# Checksums come from the file next to each artifact.
kube_version: 1.34.3
kubeadm_binary_checksum: "sha256:{{ kubeadm_download_url }}.sha256"
kubelet_binary_checksum: "sha256:{{ kubelet_download_url }}.sha256"
kubectl_binary_checksum: "sha256:{{ kubectl_download_url }}.sha256"
etcd_version: 3.5.35
etcd_binary_checksum: "sha256:{{ etcd_download_url }}.sha256"
cni_version: 1.1.1
cni_binary_checksum: "sha256:{{ cni_download_url }}.sha256"
crictl_version: 1.34.0
crictl_binary_checksum: "sha256:{{ crictl_download_url }}.sha256"
runc_version: 1.1.5
runc_binary_checksum: "sha256:{{ runc_download_url }}.sha256"
containerd_version: 1.7.24
containerd_archive_checksum: "sha256:{{ containerd_download_url }}.sha256"
nerdctl_version: 2.0.3
nerdctl_archive_checksum: "sha256:{{ nerdctl_download_url }}.sha256"
coredns_image_repo: "{{ registry_host }}/kubespray/coredns"
coredns_image_tag: 1.14.7
# Newer than the versions that this kubeadm can upgrade from; kubespray does that upgrade itself anyway.
# A single control plane node may have no controller manager for 15 s after a restart, which exceeds kubeadm's timeout.
kubeadm_ignore_preflight_errors: [CoreDNSUnsupportedPlugins, CoreDNSMigration, CreateJob]
flannel_image_repo: "{{ registry_host }}/kubespray/flannel"
flannel_image_tag: 0.26.7
flannel_init_image_repo: "{{ registry_host }}/kubespray/flannel-cni-plugin"
flannel_init_image_tag: 0.9.1
loadbalancer_apiserver_type: haproxy
haproxy_image_repo: "{{ registry_host }}/kubespray/haproxy"
haproxy_image_tag: 2.6.12

# Limits of the lab's kernel: no IPVS, no dummy devices, and cgroup v1 not managed by systemd.
kube_network_plugin: flannel
kube_proxy_mode: iptables
enable_nodelocaldns: false
enable_dns_autoscaler: false
containerd_use_systemd_cgroup: false
kubelet_config_extra_args: { localStorageCapacityIsolation: false }
containerd_base_runtime_spec_rlimit_nofile: 16384
# If root lacks CAP_SYS_RESOURCE, /usr/sbin/runc removes the container settings that need it.
containerd_runc_runtime:
  name: runc
  type: io.containerd.runc.v2
  engine: ""
  root: ""
  base_runtime_spec: cri-base.json
  options: { Root: "", SystemdCgroup: "false", BinaryName: /usr/sbin/runc }
# These sysctls are not namespaced, so they would change the machine.
kubelet_protect_kernel_defaults: false
kube_proxy_conntrack_max_per_core: 0
kube_proxy_conntrack_min: 0
kube_proxy_conntrack_tcp_close_wait_timeout: 0s
kube_proxy_conntrack_tcp_established_timeout: 0s
kube_proxy_oom_score_adj: 0
# The lab has no DNS server: name lookups fail.
upstream_dns_servers: ["{{ gateway }}"]
