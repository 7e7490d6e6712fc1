# Rolls back to the previous versions, in the reverse order of upgrade.yaml. This is possible only while at least one API server and one
# etcd member still run the previous version.
#   kplay run rollback.yaml -e etcd_version=3.5.35 -e kube_version=1.33.13
- name: Check the control plane rollback
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the API servers can be rolled back
      include_role:
        name: masters
        tasks_from: prepare-upgrade

- name: Check the etcd rollback
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: Check that etcd can be rolled back
      include_role:
        name: etcd
        tasks_from: prepare-upgrade

- import_playbook: upgrade-nodes.yaml

- import_playbook: upgrade-controllers.yaml

- import_playbook: upgrade-apiservers.yaml

- import_playbook: upgrade-etcd.yaml
