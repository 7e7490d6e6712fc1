- name: give up ceph-{{ ceph_daemon }}
  include_role:
    name: component
    tasks_from: remove
  vars:
    component_name: ceph-{{ ceph_daemon }}
    component_pattern: none

- name: forget what it was started with
  file:
    path: /run/kplay.ceph-{{ ceph_daemon }}
    state: absent
