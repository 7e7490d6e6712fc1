# Docker would make a folder in the place of a program that is not there.
- name: see whether the host has modprobe
  stat:
    path: /sbin/modprobe
    get_checksum: false
  register: cluster_modprobe
