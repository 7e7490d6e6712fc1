# Whether this controller has the cluster's CAs. Changes nothing.
- name: know what the cluster is called
  import_tasks: cluster-name.yml

# New ones would be made else, which no host of the cluster trusts.
- name: Check that pki_dir has the cluster's CAs
  assert:
    that: cluster_bootstrap_name is not defined or pki_foreign == 'replace' or (pki_dir ~ '/ca.crt') is file
    fail_msg: >-
      the hosts are of the cluster {{ kube_cluster }}, and its authorities are not in {{ pki_dir }}: get that folder from the controller that has it, or from the
      backup, or say where it is with pki_dir. To give everything up for new authorities: -e pki_foreign=replace. Nothing was changed.
  run_once: true
  any_errors_fatal: true
