- name: Determine the cluster's name
  include_role:
    name: pki
    tasks_from: cluster-name

- name: Check that the cluster's name is given as confirmation
  assert:
    that: cluster | default('') == kube_cluster
    fail_msg: >-
      This is the cluster {{ kube_cluster }}, and teardown.yaml destroys all of it. To confirm, add -e cluster={{
      kube_cluster }}. Nothing was changed.
  run_once: true

- name: Check that the teardown has no --limit
  assert:
    that: ansible_limit is not defined
    fail_msg: teardown.yaml removes the whole cluster and does not accept --limit. To remove some hosts, use scale-in.yaml.
  run_once: true

- name: Record that the teardown is confirmed
  set_fact:
    wipe_allowed: true
