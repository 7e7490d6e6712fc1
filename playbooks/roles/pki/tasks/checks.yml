# Checks that this controller has the cluster's CAs. Changes nothing.
- name: Determine the cluster's name
  import_tasks: cluster-name.yml

# Otherwise the role would create new CAs, which no host of the cluster trusts.
- name: Check that pki_dir has the cluster's CAs
  assert:
    that: cluster_bootstrap_name is not defined or pki_foreign == 'replace' or (pki_dir ~ '/ca.crt') is file
    fail_msg: >-
      The hosts belong to the cluster {{ kube_cluster }}, but its CAs are not in {{ pki_dir }}. Copy that directory from the controller
      that has it or from a backup, or set pki_dir to its path. To replace all certificates with ones from new CAs, add -e
      pki_foreign=replace. Nothing was changed.
  run_once: true
  any_errors_fatal: true
