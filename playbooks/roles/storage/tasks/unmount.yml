- name: give up the client of CephFS
  include_role:
    name: component
    tasks_from: remove
  vars:
    component_name: cephfs
    component_pattern: none

- name: remove its place
  script: place.sh remove {{ kube_cephfs }}
  register: storage_mountpoint
  changed_when: storage_mountpoint.stdout | default('') != ''

- name: remove what it read
  file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ kube_cephfs_dir }}", /run/kplay.cephfs]
