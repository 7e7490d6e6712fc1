wipe_etcd_data: "{{ etcd_data_dir | default('/var/etcd/data') }}"

# In the order of removal: monitoring first, so that it raises no alerts about the other components.
wipe_components:
  [kplay-check, kplay-alertmanager, kplay-prometheus, kplay-node-exporter,
   kube-checkpoints, kubelet, cephfs, keepalived-ingress, haproxy-ingress, kube-proxy, flannel, kube-scheduler, kube-controller-manager, kube-apiserver, haproxy, keepalived, etcd]
