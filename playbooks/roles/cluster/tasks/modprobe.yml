# Docker would create a directory in place of a bind-mounted program that does not exist.
- name: Check whether the host has modprobe
  stat:
    path: /sbin/modprobe
    get_checksum: false
  register: cluster_modprobe
