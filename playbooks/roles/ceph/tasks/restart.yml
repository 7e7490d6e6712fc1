# The including loop has the host's name in its item, so that only one host at a time runs these tasks.
- name: Wait until ceph-{{ ceph_daemon }} is safe to stop
  include_tasks: await.yml
  vars:
    ceph_state: spare
    ceph_awaited: ["{{ ceph_daemon }}"]
  when: not ceph_outage | bool

- name: Restart ceph-{{ ceph_daemon }}
  include_tasks: daemon.yml

- name: Wait for ceph-{{ ceph_daemon }} after its restart
  include_tasks: await.yml
  vars:
    ceph_state: "{{ 'recovered' if ceph_kind == 'osd' and not ceph_outage | bool else 'up' }}"
    ceph_awaited: ["{{ ceph_daemon }}"]
