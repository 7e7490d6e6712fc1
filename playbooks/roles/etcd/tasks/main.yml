- name: Check the etcd members
  import_tasks: checks.yml

# All members pull before any of them restarts, to keep each member's downtime short.
- name: Pull the etcd image
  import_tasks: pull.yml
  vars:
    etcd_pulls_at_once: "{{ 1 if etcd_version_differs else 0 }}"

- name: Bootstrap the etcd cluster
  include_tasks: bootstrap.yml
  when: etcd_needs_bootstrap

- name: Reconcile the etcd member
  import_tasks: member.yml

- name: Restart the etcd member if it is unhealthy
  import_tasks: restart-unhealthy.yml

# This also covers a bootstrap that was killed before it recorded the ID.
- name: Record the etcd cluster ID
  include_tasks: record-cluster-id.yml
  when: etcd_record is not file and not ansible_check_mode
