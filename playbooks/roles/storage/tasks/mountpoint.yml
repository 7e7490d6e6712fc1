- name: Install chattr
  include_role:
    name: host
    tasks_from: packages
  vars:
    host_programs: [chattr]
  when: kube_upstream

- name: Make the bare CephFS mount point immutable
  script: place.sh {{ 'look' if ansible_check_mode else 'lock' }} {{ kube_cephfs }}
  register: storage_mountpoint
  changed_when: storage_mountpoint.stdout != ''
  check_mode: false
  guard: none
