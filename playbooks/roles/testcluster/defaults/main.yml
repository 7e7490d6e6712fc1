state: present
# The kubeconfig of the cluster that hosts the test cluster. Empty: the inventory's cluster.
testcluster_kubeconfig: "{{ lookup('env', 'KUBECONFIG') }}"
# Where the test cluster's kubeconfig is written, on the controller.
kubeconfig_to: "{{ lookup('env', 'HOME') }}/.kube/{{ cluster }}.conf"
# The address at which the controller reaches NodePorts, if not the Node's own address.
testcluster_address: "{{ testcluster_pod.status.hostIP }}"

testcluster_etcd_version: "{{ etcd_version | default(hostvars[groups['etcds'] | default(['localhost'], true) | first].etcd_version) }}"
testcluster_etcd_image: >-
  {{ 'etcd' | kplay.cluster.image(testcluster_etcd_version | default(kube_versions.etcd)) if kube_upstream
  else registry ~ '/root/etcd:' ~ testcluster_etcd_version }}
testcluster_kwok_image: "{{ 'registry.k8s.io/kwok' if kube_upstream else registry ~ '/root' }}/kwok:v0.8.0"
# The stages are files/kwok-stages.yaml, mounted from a ConfigMap.
testcluster_kwok_command: [/usr/local/bin/kwok, --config=/stages/stages.yaml]
# The capacity of each simulated node.
testcluster_node: { cpu: '16', memory: 64Gi, pods: '110' }
# Seconds that the test cluster may take to become ready, including image pulls.
testcluster_timeout: 300
