# Is the Node node_lost dead? Its kubelet says every ten seconds that it lives, and the Node shows only after most of a minute that it does not any more.
- name: see what the Node says
  k8s_info:
    kind: Node
    name: "{{ node_lost }}"
  delegate_to: "{{ cluster_master }}"
  register: node_found

- name: see when its kubelet was heard of
  k8s_info:
    api_version: coordination.k8s.io/v1
    kind: Lease
    namespace: kube-node-lease
    name: "{{ node_lost }}"
  delegate_to: "{{ cluster_master }}"
  register: node_lease_before
  when: node_seems_ready

- name: listen for it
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

- name: refuse one that lives
  assert:
    that: not node_seems_ready or node_lease_after.resources == node_lease_before.resources
    fail_msg: "{{ node_lost }} works: scale-in.yaml takes out a host that does. Nothing was changed"
