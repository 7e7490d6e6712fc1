- name: List the NetworkPolicies
  k8s_info:
    api_version: networking.k8s.io/v1
    kind: NetworkPolicy
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: status_policies

- name: List the CiliumNetworkPolicies that are not kplay's
  k8s_info:
    api_version: cilium.io/v2
    kind: CiliumNetworkPolicy
    field_selectors: [metadata.name!=kplay-tenant]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: status_cilium_policies
  when: kube_has_cilium

- name: Get the NetworkPolicy controller
  k8s_info:
    api_version: apps/v1
    kind: DaemonSet
    name: "{{ 'cilium' if kube_has_cilium else 'kube-network-policies' }}"
    namespace: kube-system
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: status_controller

- name: Summarize the tenants
  cluster_tenants:
    declared: "{{ kube_tenants | list }}"
    policies: "{{ status_policies.resources + status_cilium_policies.resources | default([]) }}"
    controller: "{{ status_controller.resources if 'network' in kube_layers else omit }}"
  register: status_report
  run_once: true

- name: Print the status
  debug:
    msg: "{{ status_report.lines }}"
  run_once: true
