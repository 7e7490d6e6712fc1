# In this order: first those that would raise alerts about the others.
wipe_components:
  [kplay-check, kplay-alertmanager, kplay-prometheus, kplay-node-exporter,
   kube-checkpoints, kubelet, cephfs, keepalived-ingress, haproxy-ingress, kube-proxy, flannel, kube-scheduler, kube-controller-manager, kube-apiserver, haproxy, keepalived, etcd]
