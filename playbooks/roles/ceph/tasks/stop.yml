- name: Stop and remove ceph-{{ ceph_daemon }}
  include_role:
    name: component
    tasks_from: remove
  vars:
    component_name: ceph-{{ ceph_daemon }}
    component_pattern: none

- name: Delete the start record of ceph-{{ ceph_daemon }}
  file:
    path: /run/kplay.ceph-{{ ceph_daemon }}
    state: absent
