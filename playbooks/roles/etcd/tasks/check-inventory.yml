# Does the inventory know all members, by name or by address? One member that is up is enough. Asks, and changes nothing.
- name: ask one who the members are
  include_tasks: membership.yml
  run_once: true
  vars:
    etcd_source: "{{ etcd_members[0] }}"
    etcd_membership_required: false

- name: ask each, when that one is down
  include_tasks: membership.yml
  when: etcd_membership.members is not defined
  vars:
    etcd_source: "{{ inventory_hostname }}"
    etcd_membership_required: false

- name: refuse an inventory that lost a member
  assert:
    that: etcd_unlisted | length == 0
    fail_msg: >-
      etcd has the {{ 'members' if etcd_unlisted | length > 1 else 'member' }} {{ etcd_unlisted | join(', ') }}, and [etcds] does not: quorum counts it all the
      same. Put it back into the inventory, and take hosts out of the cluster with scale-in.yaml. Nothing was changed.
  any_errors_fatal: true
  vars:
    etcd_known_addresses: "{{ etcd_members | map('extract', hostvars, 'ansible_host') | select('defined') | list + etcd_members + etcd_peer_addresses.split() }}"
    etcd_unlisted: >-
      {%- set strangers = [] -%}
      {%- for one in etcd_membership.members | default([]) if one.name not in [''] + etcd_members -%}
      {%- if one.peer_urls | map('regex_replace', '^[a-z]+://|:[0-9]+$', '') | intersect(etcd_known_addresses) | length == 0 -%}
      {%- set _ = strangers.append(one.name) -%}
      {%- endif -%}
      {%- endfor -%}
      {{ strangers }}

- name: remember that it does
  set_fact:
    etcd_inventory_checked: true
