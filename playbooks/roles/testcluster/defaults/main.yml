state: present
# In whose pods it runs: those of the cluster that this file names, or where it is empty of the inventory's.
testcluster_kubeconfig: "{{ lookup('env', 'KUBECONFIG') }}"
# Where its own kubeconfig goes, on the controller.
kubeconfig_to: "{{ lookup('env', 'HOME') }}/.kube/{{ cluster }}.conf"
# Where the controller reaches the ports of nodes, if that is not the address they have as Nodes.
testcluster_address: "{{ testcluster_pod.status.hostIP }}"

testcluster_etcd_version: "{{ etcd_version | default(hostvars[groups['etcds'] | default(['localhost'], true) | first].etcd_version) }}"
testcluster_etcd_image: >-
  {{ ({'etcd': testcluster_etcd_version | default(kube_versions.etcd)} | kplay.cluster.images).etcd if kube_upstream
  else registry ~ '/root/etcd:' ~ testcluster_etcd_version }}
testcluster_kwok_image: "{{ 'registry.k8s.io/kwok' if kube_upstream else registry ~ '/root' }}/kwok:v0.8.0"
# The stages are files/kwok-stages.yaml, mounted from a ConfigMap.
testcluster_kwok_command: [/usr/local/bin/kwok, --config=/stages/stages.yaml]
# What each played node has to give.
testcluster_node: { cpu: '16', memory: 64Gi, pods: '110' }
# Seconds until it must work, images included.
testcluster_timeout: 300
