- name: Remove the restore marker
  file:
    path: "{{ etcd_restore_marker }}"
    state: absent
