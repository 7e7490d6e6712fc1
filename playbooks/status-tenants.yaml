# Reports which tenant reaches which, from the NetworkPolicies in the cluster. Read-only.
#   kplay status --tenants
- name: Report the status of the tenants
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - cluster
  tasks:
    - name: Find a ready API server
      include_role:
        name: cluster
        tasks_from: api

    - name: Query the tenants
      include_role:
        name: status
        tasks_from: tenants
