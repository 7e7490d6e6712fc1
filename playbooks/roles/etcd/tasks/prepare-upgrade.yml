# Can this cluster be taken to etcd_version? Asks, and changes nothing but what a run was cut off at.
- name: bring back a member that a run was cut off at
  include_role:
    name: component
    tasks_from: recover-container
  vars:
    component_name: etcd

- name: wait until it is healthy
  include_tasks: healthy.yml
  when: component_recovered is changed

# Every member is asked, whatever --limit says: quorum counts them all.
- name: ask every member for its health
  guard: none
  command: "{{ etcdctl }} endpoint health"
  delegate_to: "{{ item }}"
  loop: "{{ etcd_members }}"
  run_once: true
  register: etcd_health
  changed_when: false
  check_mode: false
  failed_when: false

- name: refuse while a member is down
  assert:
    that: etcd_down | length == 0
    fail_msg: >-
      {{ etcd_down | join(', ') }} {{ 'is' if etcd_down | length == 1 else 'are' }} not healthy: upgrading another member could cost the
      quorum. Bring {{ etcd_down | join(', ') }} back first, then run again. Nothing was changed.
  vars:
    etcd_down: "{{ etcd_health.results | selectattr('rc', 'ne', 0) | map(attribute='item') | list }}"
  run_once: true

- name: ask for alarms
  guard: none
  command: "{{ etcdctl }} alarm list"
  run_once: true
  register: etcd_alarms
  changed_when: false
  check_mode: false

- name: refuse while an alarm is raised
  assert:
    that: etcd_alarms.stdout == ''
    fail_msg: "clear the alarm first (etcdctl alarm list): {{ etcd_alarms.stdout }}"
  run_once: true

- name: ask every member what it runs
  guard: none
  command: "{{ etcdctl }} endpoint status -w json"
  delegate_to: "{{ item }}"
  loop: "{{ etcd_members }}"
  run_once: true
  register: etcd_status
  changed_when: false
  check_mode: false

- name: know versions, leader and lag
  set_fact:
    etcd_versions: "{{ etcd_states | map(attribute='version') | list }}"
    etcd_needs_upgrade: "{{ etcd_states | rejectattr('version', 'equalto', etcd_wanted) | list | length > 0 }}"
    etcd_lag: "{{ (etcd_states | map(attribute='raftIndex') | max) - (etcd_states | map(attribute='raftAppliedIndex') | min) }}"
    etcd_leader: >-
      {%- for result in etcd_status.results -%}
      {%- set status = (result.stdout | from_json)[0].Status -%}
      {%- if status.header.member_id == status.leader -%}{{ result.item }}{%- endif -%}
      {%- endfor -%}
  vars:
    etcd_states: "{{ etcd_status.results | map(attribute='stdout') | map('from_json') | map('first') | map(attribute='Status') | list }}"

- name: know what to go back to
  set_fact:
    etcd_image_before: "{{ etcd_image | replace(etcd_wanted, etcd_states[etcd_members.index(inventory_hostname)].version) }}"
  vars:
    etcd_states: "{{ etcd_status.results | map(attribute='stdout') | map('from_json') | map('first') | map(attribute='Status') | list }}"

- name: refuse a version that the cluster cannot go to
  include_tasks: check-version-change.yml
  vars:
    etcd_running: "{{ etcd_versions }}"

- name: refuse to leave a laggard behind
  assert:
    that: etcd_lag | int <= 1000
    fail_msg: a member is {{ etcd_lag }} log entries behind; wait until it has caught up
  run_once: true
