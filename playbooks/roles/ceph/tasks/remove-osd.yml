- name: Query whether {{ ceph_daemon }} is safe to destroy
  guard: none
  command: "{{ ceph_tool }} timeout 60 ceph osd safe-to-destroy {{ ceph_daemon[4:] }}"
  register: ceph_safe_to_destroy
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check that {{ ceph_daemon }} holds no data that Ceph needs
  assert:
    that: ceph_safe_to_destroy.rc == 0
    fail_msg: >-
      {{ ceph_daemon }} is on no disk that the inventory lists for {{ inventory_hostname }}, but Ceph needs it:
      {{ ceph_safe_to_destroy.stderr | trim }} List its disk again, or move its data with `kplay-ceph ceph osd out {{ ceph_daemon[4:] }}`
      and run again when that has finished
    quiet: true

- name: Stop ceph-{{ ceph_daemon }}
  include_tasks: stop.yml

# Ceph reuses the ID of a purged OSD, so the UUID is checked first.
- name: Purge {{ ceph_daemon }} from the Ceph cluster
  command:
    cmd: "{{ ceph_shell }} {{ ceph_daemon[4:] }}"
    stdin: |
      osds=$(ceph osd dump)
      case $osds in *"$(cat "osd-$1/fsid")"*) ceph osd down "$1" && ceph osd purge "$1" --yes-i-really-mean-it ;; esac

- name: Erase the disk of {{ ceph_daemon }}
  script: disks.sh erase {{ ceph_data }}/{{ ceph_daemon }}

- name: Delete the data directory of {{ ceph_daemon }}
  file:
    path: "{{ ceph_data }}/{{ ceph_daemon }}"
    state: absent
