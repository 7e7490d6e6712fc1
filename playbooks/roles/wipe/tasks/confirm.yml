- name: know what the cluster is called
  include_role:
    name: pki
    tasks_from: cluster-name

- name: refuse a cluster that nobody named
  assert:
    that: cluster | default('') == kube_cluster
    fail_msg: "this is the cluster {{ kube_cluster }}, and all of it will be gone. If it is meant: -e cluster={{ kube_cluster }}. Nothing was changed."
  run_once: true

- name: refuse a part of it
  assert:
    that: ansible_limit is not defined
    fail_msg: teardown.yaml takes a cluster down as a whole; scale-in.yaml takes hosts out of it
  run_once: true

- name: remember that it is meant
  set_fact:
    wipe_allowed: true
