# Checks that etcd_chosen names a member or an existing snapshot. Changes nothing.
- name: Check whether the member has the snapshot
  stat:
    path: "{{ etcd_backup_dir }}/{{ etcd_chosen }}"
    get_checksum: false
  register: etcd_snapshot_stat

- name: Check that the snapshot exists
  assert:
    that: >-
      etcd_chosen in ansible_play_hosts or ansible_play_hosts | map('extract', hostvars, ['etcd_snapshot_stat', 'stat', 'exists']) is any
      or (etcd_backup_to ~ '/' ~ etcd_chosen) is file or (etcd_backup_legacy ~ '/' ~ etcd_chosen) is file
    fail_msg: >-
      {{ etcd_chosen }} is neither on a member ({{ etcd_backup_dir }}) nor in {{ etcd_backup_to }}. Available: {{
      etcd_choices | join('; ') }}
    quiet: true
  run_once: true
