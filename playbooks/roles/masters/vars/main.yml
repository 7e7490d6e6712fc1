# Whether this host bootstraps a self-hosted control plane.
masters_is_bootstrap_host: "{{ cluster_running | length == 0 and inventory_hostname == groups['masters'][0] }}"
# A checkpoint and the pod that replaces it briefly run side by side.
masters_port_sharing_flags: "{{ ['--permit-port-sharing'] if kube_pattern == 'self-hosted' else [] }}"
