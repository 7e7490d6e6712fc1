ingress_hosts: "{{ groups['ingresses'] | default(groups['masters'], true) }}"
ingress_dir: "{{ kube_dir }}/ingress"
ingress_pki: "{{ pki_dir }}/ingress"
ingress_ports: "{{ (ingress_tcp.keys() | list + ingress_tcp.values() | list) | map('int') | list }}"
ingress_taken: [22, 80, 443, 2379, 2380, 10250, "{{ kube_api_port }}", "{{ kube_vip_port }}"]
ingress_refusal: >-
  {%- if ingress_address is not match('[0-9]+([.][0-9]+){3}$') -%} the inventory must say ingress_address, an address of the hosts' network that nobody has
  {%- elif ingress_address in [kube_vip, registry_address] + groups['all'] + groups['all'] | map('extract', hostvars) | map(attribute='ansible_host', default='') | list -%}
  ingress_address {{ ingress_address }} is taken: the inventory has it for something else
  {%- elif ingress_domain is not match('[a-z0-9]+([-.]+[a-z0-9]+)*$') -%} the inventory must say ingress_domain, such as apps.example.org
  {%- elif ingress_hosts is not subset(groups['masters'] + groups['nodes'] | default([])) -%} hosts of [ingresses] must be masters or nodes
  {%- elif ingress_ports | select('gt', 0) | select('lt', 65536) | list != ingress_ports -%} ingress_tcp leads from ports to node ports, such as {5432: 30432}
  {%- elif ingress_tcp | map('int') | intersect(ingress_taken | map('int')) -%} ingress_tcp cannot have the ports {{ ingress_taken | join(', ') }}
  {%- elif (ingress_certificate or ingress_key) and not (ingress_certificate is file and ingress_key is file) -%} ingress_certificate and ingress_key must both be files of this machine
  {%- endif -%}

# Contour sends the keys of all sites to any client that it trusts. So Contour and Envoy have a CA that signs nothing else.
ingress_leaf_certificates:
  - { file: site, authority: "{{ platform_ca }}", names: ["*.{{ ingress_domain }}", "{{ ingress_domain }}"], usage: serverAuth }
  - { file: contour, authority: "{{ ingress_pki }}/ca", names: [contour], usage: serverAuth }
  - { file: envoy, authority: "{{ ingress_pki }}/ca", names: [envoy], usage: clientAuth }
