# Writes one encrypted file for disaster recovery: a tested etcd snapshot, the CA keys and the inventory. recover.yaml restores the cluster
# from it, even after the control plane nodes and this controller are lost.
#   kplay run backup.yaml -e backup_to=/srv/backups
- name: Check the backup settings
  hosts: etcds
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the backup has recipients or a passphrase
      include_role:
        name: backup
        tasks_from: check-encryption

- import_playbook: etcd-backup.yaml

- name: Write the encrypted backup
  hosts: etcds
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Test the snapshot with a temporary etcd member
      include_role:
        name: etcd
        tasks_from: test-snapshot
      when: inventory_hostname == etcd_source and not ansible_check_mode

    - name: Archive and encrypt the backup
      include_role:
        name: backup
      when: inventory_hostname == etcd_source and not ansible_check_mode
