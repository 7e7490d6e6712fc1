# Tests a running cluster with real pods: DNS, the pod network, Services, logs, exec, NetworkPolicy, a webhook and volumes. It creates
# the namespace kplay-verify and deletes it again.
#   kplay run verify.yaml
- name: Verify the cluster
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - verify
