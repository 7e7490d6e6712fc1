# All that a cluster can be brought back from when its masters and this controller are gone, in one encrypted file: a snapshot of etcd that a member has
# started with, the authorities' keys, and the inventory. recover.yaml takes it.
#   kplay run backup.yaml -e backup_to=/srv/backups
- name: make sure that it can be opened, by its owner alone
  hosts: etcds
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: know who can open it
      include_role:
        name: backup
        tasks_from: check-encryption

- import_playbook: etcd-backup.yaml

- name: seal it
  hosts: etcds
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: try what was saved
      include_role:
        name: etcd
        tasks_from: test-snapshot
      when: inventory_hostname == etcd_source and not ansible_check_mode

    - name: put everything into one file
      include_role:
        name: backup
      when: inventory_hostname == etcd_source and not ansible_check_mode
