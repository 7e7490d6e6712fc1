# Whether this node's HAProxy and keepalived passed their health checks.
loadbalancer_is_healthy: "{{ component_unhealthy | intersect(['haproxy', 'keepalived']) | length == 0 }}"
# Whether this host and another one both have the VIP, because it was added manually or left behind by a killed keepalived.
loadbalancer_vip_holders: "{{ ansible_play_batch | map('extract', hostvars, ['component_probe_result', 'stderr']) | select('search', 'inet') | list }}"
loadbalancer_has_duplicate_vip: "{{ 'inet' in component_probe_result.stderr and loadbalancer_vip_holders | length > 1 }}"
