# May the member of host etcd_lost be replaced? Asks, and changes nothing.
# Each is asked for itself: one that gives no answer stops the run.
- name: ask the other members
  include_tasks: membership.yml
  vars:
    etcd_source: "{{ inventory_hostname }}"
  when: inventory_hostname != etcd_lost

- name: refuse while another member is down
  assert:
    that: etcd_down | length == 0
    fail_msg: >-
      {{ etcd_down | join(', ') }} {{ 'is' if etcd_down | length == 1 else 'are' }} not healthy: with {{ etcd_lost }} away the cluster could lose its quorum, or
      has lost it. Bring {{ etcd_down | join(', ') }} back first. Nothing was changed.
  vars:
    etcd_down: "{{ etcd_membership.members | rejectattr('name', 'in', ['', etcd_lost]) | rejectattr('healthy') | map(attribute='name') | list }}"
  when: inventory_hostname != etcd_lost

- name: refuse a version that does not go with the others'
  include_tasks: check-version-change.yml
  when: etcd_version_differs

- name: refuse to replace a member that is healthy
  assert:
    that: etcd_forced | bool or not (etcd_membership.members | selectattr('name', 'equalto', etcd_lost) | map(attribute='healthy') | first | default(false))
    fail_msg: "{{ etcd_lost }} is healthy: nothing was changed. To replace it all the same: -e force=true"
  when: inventory_hostname != etcd_lost
