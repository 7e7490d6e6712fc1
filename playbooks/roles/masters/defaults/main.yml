masters_etcd_servers: "{% for host in kube_etcds %}{{ kube_etcd_scheme }}://{{ hostvars[host].node_address | default(hostvars[host].ansible_host) | default(host) }}:2379{% if not loop.last %},{% endif %}{% endfor %}"
# Seconds that a stopping API server has to finish its requests. Watches never finish: they are closed, and clients resume them elsewhere.
masters_stop_seconds: 5
