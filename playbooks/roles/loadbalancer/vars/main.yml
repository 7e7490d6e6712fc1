# Does this master serve anybody?
loadbalancer_is_healthy: "{{ component_unhealthy | intersect(['haproxy', 'keepalived']) | length == 0 }}"
# Does it hold the address, and another one does too? Somebody, or a keepalived that was killed, has left it there.
loadbalancer_vip_holders: "{{ ansible_play_batch | map('extract', hostvars, ['component_probe_result', 'stderr']) | select('search', 'inet') | list }}"
loadbalancer_has_duplicate_vip: "{{ 'inet' in component_probe_result.stderr and loadbalancer_vip_holders | length > 1 }}"
