# Runs on a backup host, outside the cluster.
- name: Create the backup directory on the backup host
  file:
    path: "{{ backup_dir }}"
    state: directory
    mode: '0700'

- name: Copy the backup to the backup host
  copy:
    src: "{{ backup_to }}/{{ backup_file }}"
    dest: "{{ backup_dir }}/{{ backup_file }}"
    mode: '0600'

- name: Prune old backups on the backup host
  include_tasks: prune.yml
  vars:
    backup_prune_dir: "{{ backup_dir }}"
