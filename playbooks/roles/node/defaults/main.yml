# Merged over the KubeletConfiguration and the KubeProxyConfiguration, for example for a lab or an old kernel.
node_kubelet_config: {}
node_proxy_config: {}
# An HTTP server on port 8080 that an upgraded node must be able to run.
node_canary_image: "{{ kube_web_image }}"
# Where an adopted host without a kubelet package downloads the kubelet.
node_kubelet_url: "https://dl.k8s.io/release/v{{ kube_version }}/bin/linux/{{ {'x86_64': 'amd64', 'aarch64': 'arm64'}[ansible_architecture] }}/kubelet"
node_kubelet_checksum: sha256:{{ node_kubelet_url }}.sha256
# The resolv.conf that pods inherit. By default, the host's first one that lists a DNS server that pods can reach.
node_resolv_conf: "{{ (node_resolvers.stdout_lines | default([]) | kplay.cluster.resolver).path }}"
