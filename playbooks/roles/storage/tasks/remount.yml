- name: see whether pods have volumes here
  guard: none
  shell: grep -qs ' /volumes/.* - fuse.ceph-fuse ' /proc/[0-9]*/mountinfo
  register: storage_used
  changed_when: false
  failed_when: false

- name: move them away
  include_role:
    name: cordon
    tasks_from: drain
  when: storage_used.rc == 0

- name: start the client anew
  include_tasks: client.yml

- name: wait for it
  import_tasks: wait-for-mount.yml

# Also where a run was cut off before it could; not what somebody else has cordoned.
- name: give the node back
  include_role:
    name: cordon
    tasks_from: uncordon
  when: storage_cordon_owner == cordon_owner or storage_used.rc == 0 and not storage_node.resources[0].spec.unschedulable | default(false)
