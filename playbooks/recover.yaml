# The masters are gone, and perhaps the controller: the cluster comes back on the hosts of this inventory, from what backup.yaml has sealed.
#   kplay run recover.yaml -e backup=/srv/backups/cd-prod-20260101T030000.age -e backup_identity_file=~/cd-prod.key
- name: open the backup
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: refuse to guess
      assert:
        that: backup | default('') is file
        fail_msg: "which backup? -e backup=… is a file that backup.yaml has made: {{ backup | default('none was named') }}"
      run_once: true

    - name: put back what the controller needs
      include_role:
        name: backup
        tasks_from: extract

- import_playbook: etcd-restore.yaml
  vars:
    snapshot: "{{ backup_snapshot }}"

# Nobody else would take their pods away before five minutes are over.
- name: forget the hosts that are gone
  hosts: masters
  gather_facts: false
  tasks:
    - name: forget them
      include_role:
        name: node
        tasks_from: delete-stale-nodes
      run_once: true
