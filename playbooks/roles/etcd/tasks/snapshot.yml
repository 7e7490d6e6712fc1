# Saves a snapshot of a healthy member into its data directory, verifies it, moves it to etcd_backup_dir and copies it to the controller.
- name: Save and verify an etcd snapshot
  when: not ansible_check_mode
  block:
    - name: Choose the snapshot's file name
      set_fact:
        etcd_snapshot_file: "{{ etcd_snapshot_name }}"

    - name: Create the snapshot directory
      file:
        path: "{{ etcd_backup_dir }}"
        state: directory
        mode: '0700'

    - name: Get the etcd member's current revision
      guard: none
      command: "{{ etcdctl }} endpoint status -w json"
      register: etcd_before
      changed_when: false

    - name: Save the etcd snapshot
      guard: none
      command: "{{ etcdctl }} snapshot save {{ etcd_data_dir }}/.{{ etcd_snapshot_file }}"

    # etcd 3.6 moved this command from etcdctl to etcdutl. The running member's version decides, not etcd_version.
    - name: Read the snapshot's status
      guard: none
      command: "{{ etcd_programs }}{{ etcd_snapshot_tool }} snapshot status {{ etcd_data_dir }}/.{{ etcd_snapshot_file }} -w json"
      register: etcd_status
      changed_when: false
      vars:
        etcd_member_version: "{{ (etcd_before.stdout | from_json)[0].Status.version }}"
        etcd_snapshot_tool: "{{ 'etcdutl' if etcd_member_version | kplay.cluster.supports('etcdutl') else 'etcdctl' }}"

    # A member that was never written to is at revision 1, and its snapshot is at revision 0.
    - name: Check that the snapshot contains the member's revision
      assert:
        that: etcd_snapshot.revision >= etcd_revision | int or etcd_revision | int == 1
        fail_msg: >-
          The snapshot ends at revision {{ etcd_snapshot.revision }}, but {{ inventory_hostname }} was already at revision {{ etcd_revision
          }}. Do not use this snapshot; check the member's log and run again.
      vars:
        etcd_snapshot: "{{ etcd_status.stdout | from_json }}"
        etcd_revision: "{{ (etcd_before.stdout | from_json)[0].Status.header.revision }}"

    - name: Move the snapshot out of the data directory
      guard: none
      command: mv {{ etcd_data_dir }}/.{{ etcd_snapshot_file }} {{ etcd_backup_dir }}/{{ etcd_snapshot_file }}

    # fetch verifies the copy's checksum.
    - name: Fetch the snapshot to the controller
      fetch:
        src: "{{ etcd_backup_dir }}/{{ etcd_snapshot_file }}"
        dest: "{{ etcd_backup_to }}/{{ etcd_snapshot_file }}"
        flat: true

    - name: Report the snapshot's location
      debug:
        msg: "{{ etcd_backup_to }}/{{ etcd_snapshot_file }} (on {{ inventory_hostname }}: {{ etcd_backup_dir }}): {{ etcd_status.stdout }}"
