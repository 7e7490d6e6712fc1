- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

- name: Reconcile kube-state-metrics and the RBAC rules for Prometheus
  k8s_set:
    name: platform-metrics
    state: "{{ 'absent' if 'metrics' in platform_removed_parts else 'present' }}"
    template: objects.yaml.j2
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
