- name: the next restore begins from the beginning
  file:
    path: "{{ etcd_restore_marker }}"
    state: absent
