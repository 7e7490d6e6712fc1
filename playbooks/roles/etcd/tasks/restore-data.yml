# Restores the snapshot into a directory beside the member's current data. A damaged snapshot fails here, before anything is changed.
- name: Check whether the restore can bump the revision
  guard: none
  command: "{{ etcd_tool }} snapshot restore --help"
  register: etcd_help
  changed_when: false
  failed_when: "'data-dir' not in etcd_help.stdout ~ etcd_help.stderr"

# A new token for each restore, the same on all members, keeps members of the previous cluster from joining this one.
- name: Generate a new etcd cluster token
  set_fact:
    etcd_new_token: "restored-{{ now(utc=true, fmt='%Y%m%dT%H%M%S') }}"
  run_once: true

# Watchers have seen revisions that the snapshot lacks. Bumping the revision and marking it compacted makes them list again.
- name: Build the member's data from the snapshot
  block:
    - name: Restore the etcd snapshot
      guard: none
      shell: |
        set -e
        trap 'rm -rf {{ etcd_restored_dir }}.part' EXIT
        rm -rf {{ etcd_restored_dir }} {{ etcd_restored_dir }}.part
        {{ etcd_tool }} snapshot restore {{ etcd_backup_dir }}/{{ etcd_chosen_file | quote }} --data-dir {{ etcd_restored_dir }}.part \
          --name {{ inventory_hostname }} --initial-cluster {{ etcd_initial_cluster }} --initial-cluster-token {{ etcd_new_token }} \
          --initial-advertise-peer-urls {{ etcd_scheme }}://{{ etcd_address }}:2380 {{ '--bump-revision 1000000000 --mark-compacted' if etcd_can_bump_revision else '' }}
        chmod 700 {{ etcd_restored_dir }}.part
        sync -f {{ etcd_restored_dir }}.part
        mv {{ etcd_restored_dir }}.part {{ etcd_restored_dir }}
      register: etcd_prepared
      vars:
        etcd_can_bump_revision: "{{ 'bump-revision' in etcd_help.stdout ~ etcd_help.stderr }}"
  rescue:
    - name: Report why the snapshot cannot be restored
      fail:
        msg: "{{ etcd_chosen }} cannot be restored: {{ etcd_prepared.stderr_lines | last }}. Choose another snapshot. Nothing was changed."

# From here on, the next run resumes this restore instead of starting over.
- name: Mark the restore as in progress
  copy:
    content: "{{ etcd_chosen }}\n"
    dest: "{{ etcd_restore_marker }}"
    mode: '0600'
