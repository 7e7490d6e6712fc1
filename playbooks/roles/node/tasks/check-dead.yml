# Checks that the Node node_lost is dead. A Node stays Ready for most of a minute after its kubelet dies, so the kubelet's Lease, which is
# renewed every ten seconds, is watched too.
- name: Get the status of the lost Node
  k8s_info:
    kind: Node
    name: "{{ node_lost }}"
  delegate_to: "{{ cluster_master }}"
  register: node_found

- name: Get the lost node's Lease
  k8s_info:
    api_version: coordination.k8s.io/v1
    kind: Lease
    namespace: kube-node-lease
    name: "{{ node_lost }}"
  delegate_to: "{{ cluster_master }}"
  register: node_lease_before
  when: node_seems_ready

- name: Watch for a renewal of the lost node's Lease
  k8s_info:
    api_version: coordination.k8s.io/v1
    kind: Lease
    namespace: kube-node-lease
    name: "{{ node_lost }}"
  delegate_to: "{{ cluster_master }}"
  register: node_lease_after
  until: node_lease_after.resources != node_lease_before.resources
  retries: 25
  delay: 1
  ignore_errors: true
  when: node_seems_ready

- name: Check that the lost node's kubelet sends no heartbeat
  assert:
    that: not node_seems_ready or node_lease_after.resources == node_lease_before.resources
    fail_msg: "{{ node_lost }} is still running. To remove a working host, use scale-in.yaml. Nothing was changed."
