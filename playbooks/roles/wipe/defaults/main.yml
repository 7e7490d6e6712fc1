# In this order.
wipe_components: [kube-checkpoints, kubelet, cephfs, keepalived-ingress, haproxy-ingress, kube-proxy, flannel, kube-scheduler, kube-controller-manager, kube-apiserver, haproxy, keepalived, etcd]
