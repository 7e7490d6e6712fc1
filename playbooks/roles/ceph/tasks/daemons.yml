# Reconciles all daemons of ceph_kind. Stopped daemons start on all hosts at once, which causes no outage. Outdated daemons restart one at
# a time.
- name: List the host's ceph-{{ ceph_kind }} daemons
  set_fact:
    ceph_existing_daemons: "{{ ceph_osds | list if ceph_kind == 'osd' else ceph_local.made | intersect([ceph_kind]) }}"
    ceph_new_daemons: []
    ceph_outdated_daemons: []

- name: Start the stopped ceph-{{ ceph_kind }} daemons
  include_tasks: daemon.yml
  loop: "{{ ceph_existing_daemons | difference(ceph_local.running) }}"
  loop_control: &daemon
    loop_var: ceph_daemon

- name: Add a ceph-{{ ceph_kind }} daemon
  when: >-
    ceph_kind != 'osd' and ceph_existing_daemons == [] and inventory_hostname in (ceph_monitors if ceph_kind == 'mon' else ceph_managers)
  block:
    - name: Create the data directory of ceph-{{ ceph_kind }}
      command:
        cmd: "{{ ceph_shell }} {{ ceph_kind }} {{ ceph_name }}"
        stdin: "{{ lookup('file', 'make.sh') }}"
        creates: "{{ ceph_data }}/{{ ceph_kind }}"

    - name: Record the new ceph-{{ ceph_kind }} daemon
      set_fact:
        ceph_new_daemons: ["{{ ceph_kind }}"]

- name: Add the missing OSDs
  include_tasks: osds.yml
  when: ceph_kind == 'osd' and ceph_osds | length < ceph_paths | length

- name: Start the new ceph-{{ ceph_kind }} daemons
  include_tasks: daemon.yml
  loop: "{{ ceph_new_daemons | difference(ceph_local.running) }}"
  loop_control: *daemon

- name: Wait for the started ceph-{{ ceph_kind }} daemons
  include_tasks: await.yml
  vars:
    ceph_state: up
    ceph_awaited: "{{ (ceph_existing_daemons + ceph_new_daemons) | difference(ceph_local.running) }}"
  when: ceph_awaited != []

- name: Find the ceph-{{ ceph_kind }} daemons that need a restart
  include_tasks: check-restart.yml
  loop: "{{ (ceph_existing_daemons + ceph_new_daemons) | intersect(ceph_local.running) }}"
  loop_control: *daemon

- name: Restart the outdated ceph-{{ ceph_kind }} daemons one at a time
  include_tasks: restart.yml
  loop: "{{ [inventory_hostname] | product(ceph_outdated_daemons) | list }}"
  loop_control:
    loop_var: ceph_restart
  vars:
    ceph_daemon: "{{ ceph_restart[1] }}"
  when: not ansible_check_mode
