# Checks the running components against the CIS Kubernetes Benchmark (docs/guides/hardening.md). Read-only.
#   kplay audit        or kplay run audit.yaml
- name: Audit the cluster
  hosts: etcds:masters:nodes
  gather_facts: false
  roles:
    - audit
