# Reports the applications that deploy.yaml has deployed: versions, traffic shares and pods. Read-only.
#   kplay status --apps
- name: Report the status of the applications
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

    - name: Query the applications
      include_role:
        name: status
        tasks_from: apps
