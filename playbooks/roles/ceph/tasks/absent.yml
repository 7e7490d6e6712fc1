- name: note that Ceph is leaving
  copy:
    content: ''
    dest: "{{ ceph_data }}/leaving"
    mode: '0600'
  when: ceph_local.made != []

# The monitors last: the others take leave of them.
- name: stop the daemons
  include_tasks: stop.yml
  loop: "{{ ceph_local.made | difference(['mon']) }}"
  loop_control:
    loop_var: ceph_daemon

- name: stop the monitor
  include_tasks: stop.yml
  vars:
    ceph_daemon: mon

- name: empty the disks
  script: disks.sh erase {{ ceph_data }}/*
  args:
    removes: "{{ ceph_data }}"

- name: remove what Ceph had
  file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ ceph_tool }}", "{{ ceph_unpacked }}", "{{ ceph_dir }}", "{{ ceph_data }}"]
