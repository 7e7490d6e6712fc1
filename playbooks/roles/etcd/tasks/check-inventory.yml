# Checks that the inventory lists every member, by name or by address. One running member is enough. Changes nothing.
- name: List the etcd members through the first member
  include_tasks: membership.yml
  run_once: true
  vars:
    etcd_source: "{{ etcd_members[0] }}"
    etcd_membership_required: false

- name: List the etcd members through each member if the first is down
  include_tasks: membership.yml
  when: etcd_membership.members is not defined
  vars:
    etcd_source: "{{ inventory_hostname }}"
    etcd_membership_required: false

- name: Check that [etcds] contains every etcd member
  assert:
    that: etcd_unlisted | length == 0
    fail_msg: >-
      etcd has the {{ 'members' if etcd_unlisted | length > 1 else 'member' }} {{ etcd_unlisted | join(', ') }}, and [etcds] does not.
      Unlisted members still count toward the quorum. Add them back to the inventory, and use scale-in.yaml to remove hosts from the
      cluster. Nothing was changed.
  any_errors_fatal: true
  vars:
    etcd_known_addresses: "{{ etcd_members | map('extract', hostvars, 'ansible_host') | select('defined') | list + etcd_members + etcd_peer_addresses.split() }}"
    etcd_unlisted: "{{ etcd_membership.members | default([]) | kplay.cluster.unlisted_members(etcd_members, etcd_known_addresses) }}"

- name: Record that the inventory lists every etcd member
  set_fact:
    etcd_inventory_checked: true
