# The domain whose wildcard DNS record (*.DOMAIN) points to ingress_address.
ingress_domain: ''
# The VRRP router ID: 1 to 255, and unique in the network (RFC 5798).
ingress_router_id: 54
ingress_status_port: 8416
# The ingress controller's NodePorts behind ports 80 and 443, and whether it gets the client's address by the PROXY protocol.
ingress_http_node_port: 30081
ingress_https_node_port: 30082
ingress_proxy_protocol: true

# Files on the controller with a certificate for *.DOMAIN and its key. If empty, the platform CA issues and renews one.
ingress_certificate: ''
ingress_key: ''
ingress_days: 365
ingress_renew_days: 90

ingress_envoy_threads: 2
# The memory limit of each Contour and each Envoy.
ingress_memory: 512Mi
# Seconds for which a terminating Envoy drains its connections.
ingress_drain_seconds: 120
