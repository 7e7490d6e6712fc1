# The member of this host leaves the cluster. Its data stays on the host, out of the way.
- name: remove the member
  include_tasks: membership.yml
  vars:
    etcd_member_state: absent

- name: move what it was out of the way
  import_tasks: archive-data.yml
