- name: Wait until the kubelet reports the target version
  k8s_info:
    kind: Node
    name: "{{ node_name }}"
  register: node_object
  until: node_object.resources[0].status.nodeInfo.kubeletVersion == 'v' ~ kube_version
  retries: 30
  delay: 1
  delegate_to: "{{ cluster_master }}"
