# Stops a member that is no longer in the cluster. Its data stays on the host under another name.
- name: Check whether etcd has a systemd unit
  stat:
    path: /etc/systemd/system/etcd.service
  register: etcd_unit

- name: Stop the etcd unit
  systemd:
    name: etcd
    state: stopped
    enabled: false
  when: etcd_unit.stat.exists

- name: Remove the etcd container
  docker_container:
    name: etcd
    state: absent
  when: not etcd_unit.stat.exists and etcd_variant != 'adopted' and runtime_has_docker

- name: Remove the static pod of etcd
  include_role:
    name: component
    tasks_from: remove-static-pod
  vars:
    component_name: etcd
  when: etcd_variant == 'adopted'

# The data directory itself stays, because it may be a mount point or a link to one. On a dedicated disk, the old data stays on that disk.
- name: Move the old etcd data aside
  shell: |
    set -e
    data={{ etcd_data_dir | quote }} stamp={{ ansible_date_time.iso8601_basic_short }}
    aside=$data.$stamp
    [ "$(stat -c %d "$data/.")" = "$(stat -c %d "${data%/*}/.")" ] || aside=$data/replaced.$stamp
    mkdir -m 700 "$aside"
    mv "$data/member" "$aside/"
  args:
    removes: "{{ etcd_data_dir }}/member"
