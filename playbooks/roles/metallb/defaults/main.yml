# The routers to which addresses are announced by BGP: [{address: 10.0.0.1, asn: 64512}]. Empty: layer 2 mode (ARP and NDP).
metallb_bgp_peers: []
# The cluster's own AS number.
metallb_bgp_asn: 64512
