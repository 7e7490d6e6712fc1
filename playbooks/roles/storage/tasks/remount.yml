- name: Check whether pods on the node use CephFS volumes
  guard: none
  shell: grep -qs ' /volumes/.* - fuse.ceph-fuse ' /proc/[0-9]*/mountinfo
  register: storage_used
  changed_when: false
  failed_when: false

- name: Drain the node before remounting CephFS
  include_role:
    name: cordon
    tasks_from: drain
  when: storage_used.rc == 0

- name: Restart the CephFS client
  include_tasks: client.yml

- name: Verify the new CephFS mount
  import_tasks: wait-for-mount.yml

# Also uncordons after an interrupted run, but never a node that another user has cordoned.
- name: Uncordon the node after remounting CephFS
  include_role:
    name: cordon
    tasks_from: uncordon
  when: storage_cordon_owner == cordon_owner or storage_used.rc == 0 and not storage_node.resources[0].spec.unschedulable | default(false)
