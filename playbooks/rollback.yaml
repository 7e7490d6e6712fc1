# Back to the versions of before, in the reverse order of upgrade.yaml, while the cluster can still go back: one API server, one member of etcd must
# have been left at the old version.
#   kplay run rollback.yaml -e etcd_version=3.5.35 -e kube_version=1.33.13
- name: make sure that there is a way back
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: ask the API servers
      include_role:
        name: masters
        tasks_from: prepare-upgrade

- name: make sure that etcd has a way back
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: ask the cluster
      include_role:
        name: etcd
        tasks_from: prepare-upgrade

- import_playbook: upgrade-nodes.yaml

- import_playbook: upgrade-controllers.yaml

- import_playbook: upgrade-apiservers.yaml

- import_playbook: upgrade-etcd.yaml
