# Addresses, not /etc/resolv.conf: a pod that has inherited a stub resolver would forward to itself. CoreDNS takes at most 15.
coredns_upstreams: >-
  {{ coredns_forward or (coredns_resolvers.results | default([]) | selectattr('stdout_lines', 'defined') | map(attribute='stdout_lines')
  | map('kplay.cluster.resolver') | map(attribute='nameservers') | flatten | unique)[:15] }}
coredns_corefile: "{{ lookup('template', 'Corefile.j2') }}"
