# What each member will begin with, beside the data that it has. A damaged snapshot ends here, with nothing touched.
- name: ask whether revisions can be raised
  guard: none
  command: "{{ etcd_tool }} snapshot restore --help"
  register: etcd_help
  changed_when: false
  failed_when: "'data-dir' not in etcd_help.stdout ~ etcd_help.stderr"

# Members of before must not take this cluster for theirs; so it is another one each time, and the same on all members.
- name: give the cluster a token of its own
  set_fact:
    etcd_new_token: "restored-{{ now(utc=true, fmt='%Y%m%dT%H%M%S') }}"
  run_once: true

# Who watches has seen revisions that the snapshot lacks. Raised above them, and compacted, they have it look again.
- name: make what the member begins with
  block:
    - name: restore the snapshot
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
    - name: say what is wrong with it
      fail:
        msg: "{{ etcd_chosen }} cannot be restored: {{ etcd_prepared.stderr_lines | last }}. Nothing was touched"

# From here on the next run goes on, and does not begin again.
- name: write down that it is being restored
  copy:
    content: "{{ etcd_chosen }}\n"
    dest: "{{ etcd_restore_marker }}"
    mode: '0600'
