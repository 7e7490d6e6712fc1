# Disaster recovery: rebuilds the cluster on the hosts of this inventory from a file that backup.yaml wrote, after the control plane nodes,
# and possibly the controller, were lost.
#   kplay run recover.yaml -e backup=/srv/backups/cd-prod-20260101T030000.age -e backup_identity_file=~/cd-prod.key
- name: Extract the backup
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the backup file exists
      assert:
        that: backup | default('') is file
        fail_msg: "Specify a file that backup.yaml wrote with -e backup=FILE. Not found: {{ backup | default('(no file was specified)') }}"
      run_once: true

    - name: Restore the CAs and the snapshot on the controller
      include_role:
        name: backup
        tasks_from: extract

- import_playbook: etcd-restore.yaml
  vars:
    snapshot: "{{ backup_snapshot }}"

# Otherwise Kubernetes would wait five minutes before it evicts their pods.
- name: Delete the lost nodes
  hosts: masters
  gather_facts: false
  tasks:
    - name: Delete the Nodes of the lost hosts
      include_role:
        name: node
        tasks_from: delete-stale-nodes
      run_once: true
