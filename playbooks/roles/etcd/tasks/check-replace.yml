# Checks that the member on etcd_lost can be replaced. Changes nothing.
# Each other member is queried directly, and one that does not respond stops the run.
- name: List the etcd members through each remaining member
  include_tasks: membership.yml
  vars:
    etcd_source: "{{ inventory_hostname }}"
  when: inventory_hostname != etcd_lost

- name: Check that the remaining etcd members are healthy
  assert:
    that: etcd_down | length == 0
    fail_msg: >-
      {{ etcd_down | join(', ') }} {{ 'is' if etcd_down | length == 1 else 'are' }} not healthy: without {{ etcd_lost }}, etcd could lose
      its quorum, or has already lost it. Bring {{ etcd_down | join(', ') }} back first. Nothing was changed.
  vars:
    etcd_down: "{{ etcd_membership.members | rejectattr('name', 'in', ['', etcd_lost]) | rejectattr('healthy') | map(attribute='name') | list }}"
  when: inventory_hostname != etcd_lost

- name: Check that etcd_version is compatible with the other members
  include_tasks: check-version-change.yml
  when: etcd_version_differs

- name: Check that the etcd member to replace is unhealthy
  assert:
    that: etcd_forced | bool or not (etcd_membership.members | selectattr('name', 'equalto', etcd_lost) | map(attribute='healthy') | first | default(false))
    fail_msg: "{{ etcd_lost }} is healthy. To replace it anyway, add -e force=true. Nothing was changed."
  when: inventory_hostname != etcd_lost
