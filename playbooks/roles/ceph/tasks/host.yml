# For runbooks that take a whole host down: ceph_state is `spare` before, and `recovered` afterwards.
- name: see which daemons of Ceph it has
  guard: none
  script: look.sh {{ ceph_data }}
  register: ceph_probe
  changed_when: false
  check_mode: false

- name: wait for Ceph
  include_tasks: await.yml
  vars:
    ceph_awaited: "{{ (ceph_probe.stdout | from_yaml).made }}"
  when: ceph_awaited != [] and not (ceph_state == 'spare' and ceph_outage | bool)
