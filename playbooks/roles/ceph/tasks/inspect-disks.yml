- name: Inspect the OSD disks
  guard: none
  script: disks.sh look {{ ceph_data }} {{ ceph_fsids | first | default('none') }} {{ ceph_paths | map('quote') | join(' ') }}
  register: ceph_disk_probe
  changed_when: false
  check_mode: false
