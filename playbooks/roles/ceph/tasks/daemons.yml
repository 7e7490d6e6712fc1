# All daemons of ceph_kind. What does not run is started on all hosts at once, since that takes nothing down; what runs otherwise than wanted, in turn.
- name: know the daemons, {{ ceph_kind }}
  set_fact:
    ceph_existing_daemons: "{{ ceph_osds | list if ceph_kind == 'osd' else ceph_local.made | intersect([ceph_kind]) }}"
    ceph_new_daemons: []
    ceph_outdated_daemons: []

- name: start those that are stopped
  include_tasks: daemon.yml
  loop: "{{ ceph_existing_daemons | difference(ceph_local.running) }}"
  loop_control: &daemon
    loop_var: ceph_daemon

- name: add a daemon
  when: ceph_kind != 'osd' and ceph_existing_daemons == [] and inventory_hostname in (ceph_monitors if ceph_kind == 'mon' else ceph_managers)
  block:
    - name: make ceph-{{ ceph_kind }}
      command:
        cmd: "{{ ceph_shell }} {{ ceph_kind }} {{ ceph_name }}"
        stdin: "{{ lookup('file', 'make.sh') }}"
        creates: "{{ ceph_data }}/{{ ceph_kind }}"

    - name: know that it is new
      set_fact:
        ceph_new_daemons: ["{{ ceph_kind }}"]

- name: add OSDs
  include_tasks: osds.yml
  when: ceph_kind == 'osd' and ceph_osds | length < ceph_paths | length

- name: start those that are new
  include_tasks: daemon.yml
  loop: "{{ ceph_new_daemons | difference(ceph_local.running) }}"
  loop_control: *daemon

- name: wait for those that were started
  include_tasks: await.yml
  vars:
    ceph_state: up
    ceph_awaited: "{{ (ceph_existing_daemons + ceph_new_daemons) | difference(ceph_local.running) }}"
  when: ceph_awaited != []

- name: see which of the others would be started anew
  include_tasks: check-restart.yml
  loop: "{{ (ceph_existing_daemons + ceph_new_daemons) | intersect(ceph_local.running) }}"
  loop_control: *daemon

- name: start them anew, one at a time
  include_tasks: restart.yml
  loop: "{{ [inventory_hostname] | product(ceph_outdated_daemons) | list }}"
  loop_control:
    loop_var: ceph_restart
  vars:
    ceph_daemon: "{{ ceph_restart[1] }}"
  when: not ansible_check_mode
