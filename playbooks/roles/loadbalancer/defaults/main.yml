loadbalancer_dir: /etc/kubernetes/loadbalancer
# Who holds which address, on one of which hosts: the first that can.
loadbalancer_holder: keepalived
loadbalancer_address: "{{ kube_vip }}"
loadbalancer_hosts: "{{ groups['masters'] }}"
# Two clusters in one network need different numbers (RFC 5798: 1 to 255).
loadbalancer_router_id: 51
loadbalancer_alive_port: 8404
# Where haproxy takes orders; another one must be said in the inventory, where guards see it.
loadbalancer_admin_port: 8405
# A program of keepalived's image.
loadbalancer_check: /bin/busybox wget -q -O /dev/null http://127.0.0.1:{{ loadbalancer_alive_port }}/alive
# How long it may take, and how often the holder tells the others that it is there.
loadbalancer_check_seconds: 1
loadbalancer_advert_seconds: 0.5
# A container that is started again has the process number of before, which keepalived takes for another keepalived. So its PID files are where nothing
# outlives a start, and not where its image would have them.
loadbalancer_pid_files: "{{ ['--pid=/run/keepalived.pid', '--vrrp_pid=/run/vrrp.pid'] if kube_pattern == 'docker' else [] }}"
