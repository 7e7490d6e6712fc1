# The member of this host joins the cluster of etcd_source: as a learner, which has no vote until it has all data. What a run that was stopped
# has done already is not done again.
- name: see whether there is data
  stat:
    path: "{{ etcd_data_dir }}/member"
  register: etcd_member_data

- name: ask who the members are
  include_tasks: membership.yml

- name: refuse data that is not this cluster's
  assert:
    that: not etcd_is_stale or etcd_replace_data
    fail_msg: "{{ etcd_data_dir }} on {{ inventory_hostname }} has data, and {{ inventory_hostname }} is no member: move it away if nothing in it is needed any more"

- name: move the data of a member that was removed out of the way
  include_tasks: archive-data.yml
  when: etcd_is_stale

- name: refuse a version that does not go with the others'
  include_tasks: check-version-change.yml
  when: etcd_version_differs

- name: pull the image
  import_tasks: pull.yml

- name: make the data folder
  file:
    path: "{{ etcd_data_dir }}"
    state: directory
    mode: '0700'

- name: register it without a vote
  include_tasks: membership.yml
  vars:
    etcd_member_state: learner

# It must name all that are registered, and nobody else.
- name: start it
  include_tasks: "{{ etcd_variant }}.yml"
  vars:
    etcd_cluster_state: existing
    etcd_members: "{{ groups['etcds'] | intersect(etcd_membership.members | map(attribute='name') | list + [inventory_hostname]) }}"

- name: give it a vote
  include_tasks: membership.yml
  vars:
    etcd_member_state: voter

- name: wait until the member is healthy
  guard: none
  command: "{{ etcdctl }} endpoint health"
  register: etcd_health
  until: etcd_health is succeeded
  retries: "{{ etcd_health_tries }}"
  delay: 1
  changed_when: false
