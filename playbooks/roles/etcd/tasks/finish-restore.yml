- name: the next restore begins from the beginning
  file:
    path: "{{ etcd_mark }}"
    state: absent
