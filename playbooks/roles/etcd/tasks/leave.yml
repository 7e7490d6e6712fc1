# Removes this host's member from the cluster. Its data is archived on the host.
- name: Remove the member from the etcd cluster
  include_tasks: membership.yml
  vars:
    etcd_member_state: absent

- name: Stop the etcd member and archive its data
  import_tasks: archive-data.yml
