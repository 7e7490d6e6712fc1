# An address of the hosts' network that nobody has, and the domain whose names (*.DOMAIN) your DNS leads there.
ingress_address: ''
ingress_domain: ''
# Another number than any load balancer has in this network (RFC 5798: 1 to 255).
ingress_router_id: 54
ingress_status_port: 8416
# Ports of the address that lead to node ports of Services: {5432: 30432}.
ingress_tcp: {}
# Node ports of the controller, behind ports 80 and 443, and whether it is told who the client is (PROXY protocol).
ingress_http_node_port: 30081
ingress_https_node_port: 30082
ingress_proxy_protocol: true

# Files of the controller with a certificate for *.DOMAIN and its key. Unset, the platform's authority issues one and renews it.
ingress_certificate: ''
ingress_key: ''
ingress_days: 365
ingress_renew_days: 90

# A template with the objects of another controller.
ingress_controller: ''
# Contour's own definitions of its kinds (examples/contour/01-crds.yaml), for fields that kplay's do not have.
ingress_definitions: ''
ingress_contour_version: 1.33.8
ingress_contour_image: "{{ registry }}/root/contour:v{{ ingress_contour_version }}"
ingress_envoy_version: 1.38.3
ingress_envoy_image: "{{ registry }}/root/envoy:v{{ ingress_envoy_version }}"
ingress_envoy_threads: 2
# At most, for each Contour and each Envoy.
ingress_memory: 512Mi
# Seconds for which an Envoy that is replaced serves the connections that it has.
ingress_drain_seconds: 120
