# What arrives at a port of the balancers goes to a port of the clusters' nodes: {80: 30080, 443: 30443}.
traffic_ports: {}
# {blue: {hosts: [10.0.0.14, 10.0.0.15], weight: 100}, green: …}; a host is an address or one of the inventory.
traffic_clusters: {}
# The address that the balancers share, of their own network and nobody else's. Without one each has only its own.
traffic_address: ''
# Another number than any load balancer has in this network (RFC 5798: 1 to 255).
traffic_router_id: 52
# Where haproxy tells, on the host itself, what it has read and what it counts.
traffic_status_port: 8406
# Seconds for which clusters that get more are watched, and how many of their connections may fail meanwhile.
traffic_soak: 30
traffic_errors_percent: 1
# Not where clusters have theirs, which their end takes away.
traffic_unpacked: /opt/kplay-traffic
# A balancer need not have a kubelet.
traffic_pattern: "{{ kube_pattern if kube_pattern in ['docker', 'systemd-docker'] else 'systemd' }}"
# Ports behind which the nodes are told who the client is (PROXY protocol, version 2).
traffic_proxied: []
# The one address at which they listen, though another host may hold it now; unset, all of their own.
traffic_only_at: ''
# A host can have several balancers (role ingress): haproxy and keepalived of this one are called after it.
traffic_name: traffic
traffic_hosts: "{{ groups['balancers'] }}"
