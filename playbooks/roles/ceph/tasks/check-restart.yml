- name: only look
  check_mode: true
  block:
    - name: check ceph-{{ ceph_daemon }}; what the next tasks call changed waits for its turn
      include_tasks: daemon.yml

- name: remember it for its turn
  set_fact:
    ceph_outdated_daemons: "{{ ceph_outdated_daemons + [ceph_daemon] }}"
  when: component_run is changed
