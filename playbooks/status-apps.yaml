# What deploy.yaml has put into the cluster, and how it runs. Changes nothing.
#   kplay status --apps
- name: applications
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - cluster
  tasks:
    - name: find the API
      include_role:
        name: cluster
        tasks_from: api

    - name: ask it
      include_role:
        name: status
        tasks_from: apps
