# Checks that the members can be bootstrapped or reconciled as the inventory describes them. Changes nothing.
- name: Check which etcd members have data
  stat:
    path: "{{ etcd_data_dir }}/member"
  delegate_to: "{{ item }}"
  loop: "{{ etcd_members }}"
  run_once: true
  register: etcd_data

- name: Record the etcd members that have data
  set_fact:
    etcd_with_data: "{{ etcd_data.results | selectattr('stat.exists') | map(attribute='item') | list }}"

- name: Check that etcd keeps its data in etcd_data_dir
  import_tasks: check-data-dir.yml

# If only some members have data, either the bootstrap was interrupted or a disk was lost.
- name: Distinguish an interrupted bootstrap from a lost disk
  include_tasks: check-missing-data.yml
  when: etcd_with_data | length not in [0, etcd_members | length]

- name: Record whether etcd needs a bootstrap
  set_fact:
    etcd_needs_bootstrap: "{{ etcd_with_data | length < etcd_members | length }}"

- name: Check that the inventory lists every etcd member
  include_tasks: check-inventory.yml
  when: not etcd_needs_bootstrap and etcd_inventory_checked is not defined

- name: Check that etcd can be bootstrapped
  include_tasks: check-bootstrap.yml
  when: etcd_needs_bootstrap

- name: Check that etcd can run etcd_version
  include_tasks: check-version-change.yml
  when: etcd_version_differs or etcd_running | length < etcd_members | length
