# HAProxy balances over all Envoys, so the VIP does not move when an Envoy is replaced or fails.
- name: Manage the ingress load balancer without cluster guards
  guard: none
  when: ingress_balancer_tasks == 'absent' or not ingress_uses_metallb
  block:
    - name: Install or remove HAProxy and keepalived for the ingress
      include_role:
        name: traffic
        tasks_from: "{{ ingress_balancer_tasks }}"
      vars:
        # A failover breaks all connections, so a host that is merely busy keeps the VIP.
        loadbalancer_check_seconds: 10
        traffic_name: ingress
        traffic_hosts: "{{ ingress_hosts }}"
        traffic_dir: "{{ ingress_dir }}"
        traffic_unpacked: /opt/kplay/ingress
        traffic_address: "{{ ingress_address }}"
        traffic_only_at: "{{ ingress_address }}"
        traffic_router_id: "{{ ingress_router_id }}"
        traffic_status_port: "{{ ingress_status_port }}"
        traffic_ports: "{{ {80: ingress_http_node_port, 443: ingress_https_node_port} | combine(ingress_tcp) }}"
        traffic_proxied: "{{ [80, 443] if ingress_proxy_protocol | bool else [] }}"
        traffic_clusters:
          cluster: { hosts: "{{ ingress_hosts }}", weight: 1 }

- name: Wait until the ingress VIP accepts connections
  wait_for:
    host: "{{ ingress_address }}"
    port: 80
    timeout: 60
  when: ingress_balancer_tasks == 'main' and not ingress_uses_metallb and not ansible_check_mode
