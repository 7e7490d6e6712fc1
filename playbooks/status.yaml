# Reports what runs on each host, the desired versions, and any problems. Read-only.
#   kplay status        or kplay run status.yaml
- name: Report the status of the cluster
  hosts: etcds:masters:nodes
  gather_facts: false
  roles:
    - status
