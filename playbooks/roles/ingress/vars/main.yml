ingress_hosts: "{{ kube_ingress_hosts }}"
ingress_has_proxy_protocol: "{{ ingress_proxy_protocol | bool and not ingress_uses_metallb }}"
ingress_dir: "{{ kube_dir }}/ingress"
ingress_pki: "{{ pki_dir }}/ingress"

# Contour sends the keys of all sites to any client that it trusts. So Contour and Envoy have a CA that signs nothing else.
ingress_leaf_certificates:
  - { file: site, authority: "{{ platform_ca }}", names: ["*.{{ ingress_domain }}", "{{ ingress_domain }}"], usage: serverAuth }
  - { file: contour, authority: "{{ ingress_pki }}/ca", names: [contour], usage: serverAuth }
  - { file: envoy, authority: "{{ ingress_pki }}/ca", names: [envoy], usage: clientAuth }
