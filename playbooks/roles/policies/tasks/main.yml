# A node that is down would keep the DaemonSet from becoming ready, so each host of the run waits for its own pod instead.
- name: Apply or remove the NetworkPolicy controller
  k8s_set:
    name: network-policies
    state: "{{ 'present' if kube_has_policies else 'absent' }}"
    template: controller.yaml.j2
    wait: false
  register: policies_controller
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: Wait until the NetworkPolicy controller runs on the node
  k8s_info:
    kind: Pod
    namespace: kube-system
    label_selectors: [k8s-app=kube-network-policies]
    field_selectors: ["spec.nodeName={{ node_name }}"]
  register: policies_pods
  until: policies_pods.resources | length > 0 and policies_pods.resources | kplay.cluster.unready_daemonset_pods | length == 0
  retries: 120
  delay: 1
  delegate_to: "{{ cluster_master }}"
  when: kube_has_policies and policies_controller is changed and not ansible_check_mode
