# Each port of the load balancers, with the port of the clusters' nodes that it forwards to: {80: 30080, 443: 30443}.
traffic_ports: {}
# {blue: {hosts: [10.0.0.14, 10.0.0.15], weight: 100}, green: …}. A host is an address or an inventory name.
traffic_clusters: {}
# The load balancers' VIP: an unused address in their network. Without it, each is reachable only at its own address.
traffic_address: ''
# The VRRP router ID: 1 to 255, and unique in the network (RFC 5798).
traffic_router_id: 52
# The loopback port on which HAProxy reports its loaded configuration and its statistics.
traffic_status_port: 8406
# Seconds for which clusters that get more traffic are monitored, and the percentage of their connections that may fail meanwhile.
traffic_soak: 30
traffic_errors_percent: 1
# Outside the cluster's directories, which a teardown deletes.
traffic_unpacked: /opt/kplay-traffic
# A load balancer may have no kubelet, so it never runs as a pod.
traffic_pattern: "{{ kube_pattern if kube_pattern in ['docker', 'systemd-docker'] else 'systemd' }}"
# Ports whose backends get the client's address by the PROXY protocol, version 2.
traffic_proxied: []
# The only address to listen on, even while another host holds it. Empty: all addresses of the host.
traffic_only_at: ''
# The suffix of the HAProxy and keepalived names. A host can have several load balancers, as with the role ingress.
traffic_name: traffic
traffic_hosts: "{{ groups['balancers'] }}"
