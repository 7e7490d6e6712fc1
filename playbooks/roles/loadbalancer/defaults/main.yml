loadbalancer_dir: /etc/kubernetes/loadbalancer
# Who holds which address, on one of which hosts: the first that can.
loadbalancer_keepalived_name: keepalived
loadbalancer_address: "{{ kube_vip }}"
loadbalancer_hosts: "{{ groups['masters'] }}"
# Two clusters in one network need different numbers (RFC 5798: 1 to 255).
loadbalancer_router_id: 51
loadbalancer_alive_port: 8404
# Where haproxy takes orders; another one must be said in the inventory, where guards see it.
loadbalancer_admin_port: 8405
# Whether VRRP goes to each peer's address. Multicast is not carried by every network, and clashes with other users of the same router ID.
# Routers in different modes do not hear each other, so migrate.yaml switches all of them at once, at its end.
loadbalancer_unicast: "{{ kube_upstream and not preflight_migrates | default(false) }}"
# A program of keepalived's image, or of the host where keepalived has no image.
loadbalancer_check: >-
  {{ '/bin/busybox wget -q -O' if loadbalancer_keepalived_image else '/usr/bin/curl --silent --fail --noproxy 127.0.0.1 --output' }}
  /dev/null http://127.0.0.1:{{ loadbalancer_alive_port }}/alive
# How long it may take, and how often the holder tells the others that it is there.
loadbalancer_check_seconds: 1
loadbalancer_advert_seconds: 0.5
# A container that is started again has the process number of before, which keepalived takes for another keepalived. So its PID files are where nothing
# outlives a start, and not where its image would have them.
# Without an image, all keepaliveds of a host share /run.
loadbalancer_pid_files: >-
  {{ ['--pid=/run/' ~ loadbalancer_keepalived_name ~ '.pid', '--vrrp_pid=/run/' ~ loadbalancer_keepalived_name ~ '-vrrp.pid'] if not loadbalancer_keepalived_image
  else ['--pid=/run/keepalived.pid', '--vrrp_pid=/run/vrrp.pid'] if kube_pattern == 'docker' else [] }}
