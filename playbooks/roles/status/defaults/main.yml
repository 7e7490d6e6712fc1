# Report certificates that expire in fewer than this many days, and filesystems that are at least this full.
status_certificate_days: 30
status_disk_percent: 90
# A component that has restarted several times counts as crash-looping until it has run for this many seconds.
status_settled_seconds: 120
# The certificates that a host must have, by its groups.
status_certificates: "{{ status_etcd_certificates + status_control_plane_certificates + status_node_certificates }}"
status_etcd_url: "{{ kube_etcd_scheme }}://127.0.0.1:2379"
# Nodes are listed with this kubeconfig because it points at the local API server, and so works without the VIP.
status_kubeconfig: "{{ kube_dir }}/scheduler.conf"
# Options to append to the suggested commands. `kplay status` passes its inventory options.
status_options: ''
