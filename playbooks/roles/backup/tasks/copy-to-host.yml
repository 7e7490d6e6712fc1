# On a host that is none of the cluster.
- name: make a folder for backups
  file:
    path: "{{ backup_dir }}"
    state: directory
    mode: '0700'

- name: keep a copy
  copy:
    src: "{{ backup_to }}/{{ backup_file }}"
    dest: "{{ backup_dir }}/{{ backup_file }}"
    mode: '0600'

- name: take old ones away
  include_tasks: prune.yml
  vars:
    backup_prune_dir: "{{ backup_dir }}"
