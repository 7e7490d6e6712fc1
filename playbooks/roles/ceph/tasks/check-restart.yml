- name: Check ceph-{{ ceph_daemon }} for drift in check mode
  check_mode: true
  block:
    - name: Check whether ceph-{{ ceph_daemon }} needs a restart (the changes below are applied later)
      include_tasks: daemon.yml

- name: Queue ceph-{{ ceph_daemon }} for a restart
  set_fact:
    ceph_outdated_daemons: "{{ ceph_outdated_daemons + [ceph_daemon] }}"
  when: component_run is changed
