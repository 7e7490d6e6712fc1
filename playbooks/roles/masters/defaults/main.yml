masters_etcd_servers: "{% for host in kube_etcds %}{{ kube_etcd_scheme }}://{{ hostvars[host].node_address | default(hostvars[host].ansible_host) | default(host) }}:2379{% if not loop.last %},{% endif %}{% endfor %}"
# What an API server that is to end has for the requests it is at. Watches never end by themselves: they are cut, and go on elsewhere.
masters_stop_seconds: 5
# Whether a cluster that is to run itself begins here.
masters_is_bootstrap_host: "{{ cluster_running | length == 0 and inventory_hostname == groups['masters'][0] }}"
# A checkpoint and the pod that takes over from it run side by side for a moment.
masters_port_sharing_flags: "{{ ['--permit-port-sharing'] if kube_pattern == 'self-hosted' else [] }}"
