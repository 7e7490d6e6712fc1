- name: Stop and remove the CephFS client
  include_role:
    name: component
    tasks_from: remove
  vars:
    component_name: cephfs
    component_pattern: none

- name: Remove the CephFS mount point
  script: place.sh remove {{ kube_cephfs }}
  register: storage_mountpoint
  changed_when: storage_mountpoint.stdout | default('') != ''

- name: Delete the CephFS client configuration
  file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ kube_cephfs_dir }}", /run/kplay.cephfs]
