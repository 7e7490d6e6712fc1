# Checks that hosts can join the running cluster at the inventory's version. Changes nothing.
- name: Find an API server that is ready
  import_tasks: api.yml

- name: Get the versions of the API servers
  import_tasks: api-versions.yml

- name: Check that the API servers run the inventory's version
  assert:
    that: cluster_mismatch == ''
    fail_msg: "{{ cluster_mismatch }}. Nothing was changed"
    quiet: true
  run_once: true
  vars:
    cluster_mismatch: "{{ cluster_running.values() | list | kplay.cluster.version_mismatch(kube_version) }}"
