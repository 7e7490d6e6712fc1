# A backup is encrypted either to these age public keys (`age1…`) or with this passphrase.
backup_recipients: []
backup_passphrase: ''
# Backups are written to backup_to on the controller, and copied to backup_dir on the hosts in backup_on, which should
# be outside the cluster.
backup_to: "{{ inventory_dir }}/backups"
backup_on: "{{ groups['backups'] | default([]) }}"
backup_dir: /var/backups/kplay
# Retention: the newest backups, and in addition the last backup of each month.
backup_keep: 14
backup_keep_months: 12
# Additional files that a new controller needs.
backup_files: "{{ [lookup('env', 'PWD') ~ '/kplay.config.yaml'] | select('file') | list }}"
backup_name: "{{ kube_cluster }}-{{ now(utc=true, fmt='%Y%m%dT%H%M%S') }}.age"
# The age identity file that decrypts a backup, as age-keygen writes it. Not needed with a passphrase.
backup_identity_file: ''
