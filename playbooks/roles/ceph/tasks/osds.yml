- name: Print the disks that become OSDs
  debug:
    msg: "{{ ceph_paths | difference(ceph_osds.values() | list) | join(', ') }}"
  changed_when: ansible_check_mode

- name: Reserve the disks for new OSDs
  script: disks.sh claim {{ ceph_data }} {{ ceph_fsids | first | default('none') }} {{ item | quote }} {{ ceph_files[item] | default('') }}
  loop: "{{ ceph_paths | difference(ceph_osds.values() | list) }}"
  register: ceph_reserved_disks

- name: Create an OSD on each reserved disk
  command:
    cmd: env DISK={{ item.item | quote }} {{ ceph_shell }} osd {{ item.stdout | trim | quote }}
    stdin: "{{ lookup('file', 'make.sh') }}"
  loop: "{{ ceph_reserved_disks.results }}"
  loop_control:
    label: "{{ item.item }}"
  when: not ansible_check_mode

- name: Inspect the OSD disks again
  import_tasks: inspect-disks.yml

- name: Record the new OSDs
  set_fact:
    ceph_new_daemons: "{{ ceph_osds | list | difference(ceph_existing_daemons) }}"
