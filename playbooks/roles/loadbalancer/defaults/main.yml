loadbalancer_dir: /etc/kubernetes/loadbalancer
# Clusters in the same network need different VRRP router IDs (RFC 5798: 1 to 255).
loadbalancer_router_id: 51
loadbalancer_alive_port: 8404
# HAProxy's admin endpoint. Change it only in the inventory, where guards can read it.
loadbalancer_admin_port: 8405
# Whether VRRP uses unicast. Not every network carries multicast, and multicast clashes with other users of the same router ID. Routers in
# different modes do not see each other, so migrate.yaml switches all of them at once, as its last step.
loadbalancer_unicast: "{{ kube_upstream and not preflight_migrates | default(false) }}"
# keepalived's health check: a program in its image, or on the host if keepalived has no image.
loadbalancer_check: >-
  {{ '/bin/busybox wget -q -O' if loadbalancer_keepalived_image else '/usr/bin/curl --silent --fail --noproxy 127.0.0.1 --output' }}
  /dev/null http://127.0.0.1:{{ loadbalancer_alive_port }}/alive
# The timeout of the health check, and the interval of VRRP advertisements.
loadbalancer_check_seconds: 1
loadbalancer_advert_seconds: 0.5
loadbalancer_hosts: "{{ groups['masters'] }}"
