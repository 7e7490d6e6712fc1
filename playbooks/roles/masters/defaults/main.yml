masters_etcd_servers: "{% for host in kube_etcds %}{{ kube_etcd_scheme }}://{{ hostvars[host].node_address | default(hostvars[host].ansible_host) | default(host) }}:2379{% if not loop.last %},{% endif %}{% endfor %}"
# Seconds that a stopping API server has to finish its requests. Watches never finish: they are closed, and clients resume them elsewhere.
masters_stop_seconds: 5
# Whether this host bootstraps a self-hosted control plane.
masters_is_bootstrap_host: "{{ cluster_running | length == 0 and inventory_hostname == groups['masters'][0] }}"
# A checkpoint and the pod that replaces it briefly run side by side.
masters_port_sharing_flags: "{{ ['--permit-port-sharing'] if kube_pattern == 'self-hosted' else [] }}"
