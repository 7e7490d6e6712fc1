# Sets etcd_choices to what can be restored: the snapshots on the members and the controller, and the running members. Changes nothing.
- name: Get each etcd member's revision
  guard: none
  command: "{{ etcdctl }} endpoint status -w json"
  register: etcd_status
  changed_when: false
  failed_when: false
  check_mode: false

- name: List the snapshots on the member
  guard: none
  shell: |
    cd {{ etcd_backup_dir | quote }} 2>/dev/null || exit 0
    ls -t | grep '[.]db$' | head -n {{ etcd_shown }} | while read -r name; do
      said=$({{ etcd_tool }} snapshot status {{ etcd_backup_dir | quote }}/"$name" -w json 2>/dev/null)
      echo "$name $(date -u -r "$name" '+%Y-%m-%d %H:%M:%S') $said"
    done
  register: etcd_member_snapshots
  changed_when: false
  failed_when: false
  check_mode: false

- name: List the snapshots on the controller
  find:
    paths: "{{ [etcd_backup_to, etcd_backup_legacy] | unique | select('directory') | list or [etcd_backup_to] }}"
    patterns: '*.db'
  delegate_to: localhost
  become: false
  run_once: true
  register: etcd_controller_snapshots
  check_mode: false

- name: Check for an interrupted restore
  slurp:
    src: "{{ etcd_restore_marker }}"
  register: etcd_restore_marker_file
  failed_when: false
  check_mode: false

- name: Record the snapshots that can be restored
  set_fact:
    etcd_choices: "{{ lookup('template', 'snapshots.j2').splitlines() | map('trim') | reject('equalto', '') | list }}"
    etcd_interrupted_restore: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'etcd_restore_marker_file') | selectattr('content', 'defined') | map(attribute='content') | map('b64decode')
      | map('trim') | first | default('') }}
  run_once: true
