# Included with the host's name in the loop's item, so that no two hosts are in here together.
- name: wait until Ceph can spare it
  include_tasks: await.yml
  vars:
    ceph_state: spare
    ceph_awaited: ["{{ ceph_daemon }}"]
  when: not ceph_outage | bool

- name: start it anew
  include_tasks: daemon.yml

- name: wait until it is back
  include_tasks: await.yml
  vars:
    ceph_state: "{{ 'recovered' if ceph_kind == 'osd' and not ceph_outage | bool else 'up' }}"
    ceph_awaited: ["{{ ceph_daemon }}"]
