# Adds this host to the cluster of etcd_source as a learner, and promotes it when it has caught up. Steps that an
# interrupted run has completed are skipped.
- name: Check whether the host has etcd data
  stat:
    path: "{{ etcd_data_dir }}/member"
  register: etcd_member_data

- name: List the etcd members
  include_tasks: membership.yml

# replace.yaml sets etcd_replace_data, which allows archiving that data.
- name: Check that the host has no data from another membership
  assert:
    that: not etcd_is_stale or etcd_replace_data | default(false)
    fail_msg: >-
      {{ etcd_data_dir }} on {{ inventory_hostname }} has data, but the host is not an etcd member. If the data is no
      longer needed, move it away and run again.

- name: Archive the data of the removed etcd member
  include_tasks: archive-data.yml
  when: etcd_is_stale

- name: Check that etcd_version is compatible with the other members
  include_tasks: check-version-change.yml
  when: etcd_version_differs

- name: Pull the etcd image
  import_tasks: pull.yml

- name: Create the etcd data directory
  file:
    path: "{{ etcd_data_dir }}"
    state: directory
    mode: '0700'

- name: Add the etcd member as a learner
  include_tasks: membership.yml
  vars:
    etcd_member_state: learner

# The initial cluster must list exactly the registered members.
- name: Start the new etcd member
  include_tasks: "{{ etcd_variant }}.yml"
  vars:
    etcd_cluster_state: existing
    etcd_members: "{{ groups['etcds'] | intersect(etcd_membership.members | map(attribute='name') | list + [inventory_hostname]) }}"

- name: Promote the learner to a voting member
  include_tasks: membership.yml
  vars:
    etcd_member_state: voter

- name: Wait until the etcd member is healthy
  guard: none
  command: "{{ etcdctl }} endpoint health"
  register: etcd_health
  until: etcd_health is succeeded
  retries: "{{ etcd_health_tries }}"
  delay: 1
  changed_when: false
