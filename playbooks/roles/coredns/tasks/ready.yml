- name: Wait until CoreDNS is available
  k8s_info:
    kind: Deployment
    api_version: apps/v1
    name: coredns
    namespace: kube-system
    wait: true
    wait_sleep: 1
    wait_timeout: 120
    wait_condition: { type: Available, status: 'True' }
  run_once: true
  delegate_to: "{{ cluster_master }}"
