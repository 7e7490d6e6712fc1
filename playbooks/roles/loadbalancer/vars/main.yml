# Whether this node's HAProxy and keepalived passed their health checks.
loadbalancer_is_healthy: "{{ component_unhealthy | intersect(['haproxy', 'keepalived']) | length == 0 }}"
# Whether this host and another one both have the VIP, because it was added manually or left behind by a killed keepalived.
loadbalancer_vip_holders: "{{ ansible_play_batch | map('extract', hostvars, ['component_probe_result', 'stderr']) | select('search', 'inet') | list }}"
loadbalancer_has_duplicate_vip: "{{ 'inet' in component_probe_result.stderr and loadbalancer_vip_holders | length > 1 }}"

# The keepalived instance, its VIP, and the hosts that can hold the VIP, in order of priority. Other roles pass their own.
loadbalancer_keepalived_name: keepalived
loadbalancer_address: "{{ kube_vip }}"
# A restarted container reuses its PID, and keepalived would mistake the stale PID file for another instance. So the PID files are in /run,
# which is emptied at each start. Without an image, all instances on a host share /run and need distinct file names.
loadbalancer_pid_files: >-
  {{ ['--pid=/run/' ~ loadbalancer_keepalived_name ~ '.pid', '--vrrp_pid=/run/' ~ loadbalancer_keepalived_name ~ '-vrrp.pid'] if not loadbalancer_keepalived_image
  else ['--pid=/run/keepalived.pid', '--vrrp_pid=/run/vrrp.pid'] if kube_pattern == 'docker' else [] }}
