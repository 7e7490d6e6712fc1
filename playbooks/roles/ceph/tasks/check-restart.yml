- name: Check ceph-{{ ceph_daemon }} for drift in check mode
  check_mode: true
  block:
    - name: Check whether ceph-{{ ceph_daemon }} needs a restart (the changes below are applied later)
      include_tasks: daemon.yml

- name: Queue ceph-{{ ceph_daemon }} for a restart
  set_fact:
    ceph_outdated_daemons: "{{ ceph_outdated_daemons + [ceph_daemon] }}"
  # Skipped if the daemon has no unit yet, because it runs in another deployment mode.
  when: component_run is changed or component_run is skipped
