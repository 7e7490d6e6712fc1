# HAProxy reads this certificate only at startup, and API servers reject health checks with an expired one.
- name: Check the client certificate of HAProxy's health checks
  stat:
    path: "{{ kube_pki }}/apiserver-kubelet-client.crt"
  register: loadbalancer_client_cert
  when: not kube_api_is_anonymous

- name: Run HAProxy
  include_role:
    name: component
  vars:
    component_name: haproxy
    component_before_api: true
    # HAProxy reads the API server's key, and the official image runs as another user.
    component_as_root: true
    component_image: "{{ loadbalancer_haproxy_image }}"
    component_reads: ["{{ loadbalancer_dir }}", "{{ kube_pki }}"]
    component_command: ["{{ kube_programs.haproxy }}", -W, -db, -f, "{{ loadbalancer_dir }}/haproxy.cfg"]
    component_config: "{{ lookup('template', 'haproxy.cfg.j2') ~ loadbalancer_client_cert.stat.checksum | default('') }}"

- name: Run keepalived for the VIP
  include_tasks: keepalived.yml
  when: kube_has_vip

- name: Remove keepalived from a control plane without a VIP
  include_tasks: no-vip.yml
  when: not kube_has_vip
