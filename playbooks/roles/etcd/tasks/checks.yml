# Whether the members can be bootstrapped or kept as the inventory describes them. Changes nothing.
- name: see which members have data
  stat:
    path: "{{ etcd_data_dir }}/member"
  delegate_to: "{{ item }}"
  loop: "{{ etcd_members }}"
  run_once: true
  register: etcd_data

- name: know whether there is a cluster
  set_fact:
    etcd_with_data: "{{ etcd_data.results | selectattr('stat.exists') | map(attribute='item') | list }}"

- name: refuse to lose what is elsewhere
  import_tasks: check-data-dir.yml

# Some have data and some have none: either the bootstrap was interrupted, or a disk was lost.
- name: Distinguish an interrupted bootstrap from a lost disk
  include_tasks: check-missing-data.yml
  when: etcd_with_data | length not in [0, etcd_members | length]

- name: Record whether etcd needs a bootstrap
  set_fact:
    etcd_needs_bootstrap: "{{ etcd_with_data | length < etcd_members | length }}"

- name: refuse an inventory that lost a member
  include_tasks: check-inventory.yml
  when: not etcd_needs_bootstrap and etcd_inventory_checked is not defined

- name: refuse to found what cannot work
  include_tasks: check-bootstrap.yml
  when: etcd_needs_bootstrap

- name: refuse a version that the cluster cannot go to, or should not begin with
  include_tasks: check-version-change.yml
  when: etcd_version_differs or etcd_running | length < etcd_members | length
