- name: find an API server
  include_role:
    name: cluster
    tasks_from: api

- name: keep kube-state-metrics, and what Prometheus may read
  k8s_set:
    name: platform-metrics
    state: "{{ 'absent' if 'metrics' in platform_removed_parts else 'present' }}"
    template: objects.yaml.j2
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
