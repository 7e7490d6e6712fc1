- name: ask whether Ceph needs {{ ceph_daemon }}
  guard: none
  command: "{{ ceph_tool }} timeout 60 ceph osd safe-to-destroy {{ ceph_daemon[4:] }}"
  register: ceph_safe_to_destroy
  changed_when: false
  failed_when: false
  check_mode: false

- name: refuse to give up an OSD that holds data
  assert:
    that: ceph_safe_to_destroy.rc == 0
    fail_msg: >-
      {{ ceph_daemon }} is on no disk that the inventory names for {{ inventory_hostname }}, and Ceph needs it: {{ ceph_safe_to_destroy.stderr | trim }}
      Name its disk again, or have its data moved (kplay-ceph ceph osd out {{ ceph_daemon[4:] }}) and run again when they are
    quiet: true

- name: stop it
  include_tasks: stop.yml

# Ceph gives the id of a purged OSD to the next new one.
- name: have Ceph forget {{ ceph_daemon }}
  command:
    cmd: "{{ ceph_shell }} {{ ceph_daemon[4:] }}"
    stdin: |
      osds=$(ceph osd dump)
      case $osds in *"$(cat "osd-$1/fsid")"*) ceph osd down "$1" && ceph osd purge "$1" --yes-i-really-mean-it ;; esac

- name: empty its disk
  script: disks.sh erase {{ ceph_data }}/{{ ceph_daemon }}

- name: remove its folder
  file:
    path: "{{ ceph_data }}/{{ ceph_daemon }}"
    state: absent
