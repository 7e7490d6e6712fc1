# A snapshot of a healthy member: saved beside its data, verified, moved out of the data folder, and kept off the host as well.
- name: snapshot
  when: not ansible_check_mode
  block:
    - name: give it a name
      set_fact:
        etcd_snapshot_file: "{{ etcd_snapshot_name }}"

    - name: make a folder for snapshots
      file:
        path: "{{ etcd_backup_dir }}"
        state: directory
        mode: '0700'

    - name: know the revision that the snapshot must have
      guard: none
      command: "{{ etcdctl }} endpoint status -w json"
      register: etcd_before
      changed_when: false

    - name: save a snapshot
      guard: none
      command: "{{ etcdctl }} snapshot save {{ etcd_data_dir }}/.{{ etcd_snapshot_file }}"

    # etcd 3.6 moved it from etcdctl to etcdutl; which one is here, the member says.
    - name: look into it
      guard: none
      command: "{{ etcd_programs }}{{ etcd_snapshot_tool }} snapshot status {{ etcd_data_dir }}/.{{ etcd_snapshot_file }} -w json"
      register: etcd_status
      changed_when: false
      vars:
        etcd_snapshot_tool: "{{ 'etcdutl' if (etcd_before.stdout | from_json)[0].Status.version is version('3.6', '>=') else 'etcdctl' }}"

    # A member that was never written to is at revision 1, and its snapshot ends at 0.
    - name: refuse a snapshot that lacks what the member had
      assert:
        that: etcd_snapshot.revision >= etcd_revision | int or etcd_revision | int == 1
        fail_msg: "the snapshot ends at revision {{ etcd_snapshot.revision }}, but {{ inventory_hostname }} was at {{ etcd_revision }} before"
      vars:
        etcd_snapshot: "{{ etcd_status.stdout | from_json }}"
        etcd_revision: "{{ (etcd_before.stdout | from_json)[0].Status.header.revision }}"

    - name: move it out of the data folder
      guard: none
      command: mv {{ etcd_data_dir }}/.{{ etcd_snapshot_file }} {{ etcd_backup_dir }}/{{ etcd_snapshot_file }}

    # fetch compares the checksums of both.
    - name: keep a copy on the controller
      fetch:
        src: "{{ etcd_backup_dir }}/{{ etcd_snapshot_file }}"
        dest: "{{ etcd_backup_to }}/{{ etcd_snapshot_file }}"
        flat: true

    - name: say what was saved
      debug:
        msg: "{{ etcd_backup_to }}/{{ etcd_snapshot_file }} (on {{ inventory_hostname }}: {{ etcd_backup_dir }}): {{ etcd_status.stdout }}"
