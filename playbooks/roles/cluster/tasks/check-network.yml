# The preflight checks find a changed kube_network only on the hosts of the run, which may all be new. Changes nothing.
- name: Find the pod network that the cluster has
  stat:
    path: "{{ '/etc/kube-flannel/net-conf.json' if kube_has_cilium else '/etc/kubernetes/cilium-pod-cidrs.json' }}"
    get_checksum: false
  register: cluster_other_network
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: Check that kube_network is the cluster's pod network
  assert:
    that: not cluster_other_network.stat.exists
    fail_msg: >-
      kube_network cannot change in a running cluster: {{ cluster_master }} has {{ cluster_network }}.
      Set kube_network={{ cluster_network }}, or create a new cluster.
    quiet: true
  run_once: true
  vars:
    cluster_network: "{{ 'flannel' if kube_has_cilium else 'cilium' }}"
