- name: Record that the removal of Ceph has started
  copy:
    content: ''
    dest: "{{ ceph_data }}/leaving"
    mode: '0600'
  when: ceph_local.made != []

# The monitors stop last, because the other daemons deregister from them.
- name: Stop the Ceph daemons other than the monitor
  include_tasks: stop.yml
  loop: "{{ ceph_local.made | difference(['mon']) }}"
  loop_control:
    loop_var: ceph_daemon

- name: Stop the Ceph monitor
  include_tasks: stop.yml
  vars:
    ceph_daemon: mon

- name: Erase the OSD disks
  script: disks.sh erase {{ ceph_data }}/*
  args:
    removes: "{{ ceph_data }}"

- name: Delete Ceph's files and directories
  file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ ceph_tool }}", "{{ ceph_unpacked }}", "{{ ceph_dir }}", "{{ ceph_data }}"]
