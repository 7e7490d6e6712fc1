# For runbooks that take a whole host down: pass ceph_state `spare` before, and `recovered` afterwards.
- name: List the host's Ceph daemons
  guard: none
  script: inspect.sh {{ ceph_data }}
  register: ceph_probe
  changed_when: false
  check_mode: false

- name: Wait until the host's Ceph daemons are {{ ceph_goal }}
  include_tasks: await.yml
  vars:
    ceph_awaited: "{{ (ceph_probe.stdout | from_yaml).made }}"
  when: ceph_awaited != [] and not (ceph_state == 'spare' and ceph_outage | bool)
