# Who can open a backup: whoever has the identity of one of these public keys (`age1…`), or knows the passphrase.
backup_recipients: []
backup_passphrase: ''
# Where it goes: a folder of the controller, and one on each of these hosts, which should be none of the cluster.
backup_to: "{{ inventory_dir }}/backups"
backup_on: "{{ groups['backups'] | default([]) }}"
backup_dir: /var/backups/kplay
# How many are kept: the newest, and beside them the last one of each month.
backup_keep: 14
backup_keep_months: 12
# More files of the controller that a new one will need.
backup_files: "{{ [lookup('env', 'PWD') ~ '/kplay.config.yaml'] | select('file') | list }}"
backup_name: "{{ kube_cluster }}-{{ now(utc=true, fmt='%Y%m%dT%H%M%S') }}.age"
# Who opens one: a file with the identity, as age-keygen writes it, or the passphrase.
backup_identity_file: ''
