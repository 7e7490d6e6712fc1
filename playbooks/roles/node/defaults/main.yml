# Merged over what the role writes; a lab or an old kernel needs it.
node_kubelet_config: {}
node_proxy_config: {}
# What answers on port 8080; a node that was upgraded must be able to run it.
node_canary_image: "{{ kube_web_image }}"
# Where the kubelet of an adopted host comes from that no package has.
node_kubelet_url: "https://dl.k8s.io/release/v{{ kube_version }}/bin/linux/{{ {'x86_64': 'amd64', 'aarch64': 'arm64'}[ansible_architecture] }}/kubelet"
node_kubelet_checksum: sha256:{{ node_kubelet_url }}.sha256
# The resolv.conf that pods inherit. By default the first of the host's that names a DNS server which pods can reach.
node_resolv_conf: "{{ (node_resolvers.stdout_lines | default([]) | kplay.cluster.resolver).path }}"
