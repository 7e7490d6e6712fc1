- name: Apply the RBAC rules of the API server's kubelet client
  k8s:
    template: rbac.yaml.j2
    force_conflicts: true
  run_once: true
