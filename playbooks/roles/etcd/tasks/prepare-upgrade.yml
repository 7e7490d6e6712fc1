# Checks that the cluster can change to etcd_version. Changes nothing, except that it recovers a member after an interrupted run.
- name: Recover the etcd member after an interrupted run
  include_role:
    name: component
    tasks_from: recover-container
  vars:
    component_name: etcd

- name: Wait until the recovered etcd member is healthy
  include_tasks: healthy.yml
  when: component_recovered is changed

# All members are probed regardless of --limit, because all of them count toward the quorum.
- name: Probe the health of each etcd member
  guard: none
  command: "{{ etcdctl }} endpoint health"
  delegate_to: "{{ item }}"
  loop: "{{ etcd_members }}"
  run_once: true
  register: etcd_health
  changed_when: false
  check_mode: false
  failed_when: false

- name: Check that every etcd member is healthy
  assert:
    that: etcd_down | length == 0
    fail_msg: >-
      {{ etcd_down | join(', ') }} {{ 'is' if etcd_down | length == 1 else 'are' }} not healthy: upgrading another etcd member could lose
      the quorum. Bring {{ etcd_down | join(', ') }} back first, then run again. Nothing was changed.
  vars:
    etcd_down: "{{ etcd_health.results | selectattr('rc', 'ne', 0) | map(attribute='item') | list }}"
  run_once: true

- name: List the etcd alarms
  guard: none
  command: "{{ etcdctl }} alarm list"
  run_once: true
  register: etcd_alarms
  changed_when: false
  check_mode: false

- name: Check that etcd has no alarm
  assert:
    that: etcd_alarms.stdout == ''
    fail_msg: "etcd has an active alarm: {{ etcd_alarms.stdout }}. Fix its cause, then clear it with `etcdctl alarm disarm`."
  run_once: true

- name: Get the status of each etcd member
  guard: none
  command: "{{ etcdctl }} endpoint status -w json"
  delegate_to: "{{ item }}"
  loop: "{{ etcd_members }}"
  run_once: true
  register: etcd_status
  changed_when: false
  check_mode: false

- name: Record the etcd versions, leader and replication lag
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

- name: Record the etcd image to roll back to
  set_fact:
    etcd_image_before: "{{ etcd_image | replace(etcd_wanted, etcd_states[etcd_members.index(inventory_hostname)].version) }}"
  vars:
    etcd_states: "{{ etcd_status.results | map(attribute='stdout') | map('from_json') | map('first') | map(attribute='Status') | list }}"

- name: Check that etcd can change to etcd_version
  include_tasks: check-version-change.yml
  vars:
    etcd_running: "{{ etcd_versions }}"

- name: Check that no etcd member lags behind
  assert:
    that: etcd_lag | int <= 1000
    fail_msg: An etcd member is {{ etcd_lag }} log entries behind. Wait until it has caught up, then run again.
  run_once: true
