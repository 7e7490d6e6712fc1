# Saves a snapshot from one healthy etcd member, verifies it, and keeps it on that member and on the controller.
#   kplay run etcd-backup.yaml
- name: Back up etcd
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: Save a snapshot from a healthy etcd member
      include_role:
        name: etcd
        tasks_from: backup
