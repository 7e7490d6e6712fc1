migrate_is_node: "{{ 'masters' in group_names or 'nodes' in group_names }}"
# Variables that name the user's own images, which lack upstream's program paths.
migrate_own_images: >-
  {{ ['kube_image', 'etcd_image', 'flannel_image', 'coredns_image', 'loadbalancer_haproxy_image', 'loadbalancer_keepalived_image', 'runtime_cni_image']
  | select('in', hostvars[inventory_hostname]) | list }}
