# Checks a change of versions_component from versions_running, a list, to versions_wanted. versions_subject starts the error message.
# The rules are in src/cluster/versions/rules.ts.
- name: Check the upgrade path of {{ versions_component }}
  assert:
    that: versions_refusal == ''
    fail_msg: "{{ versions_subject }}: {{ versions_refusal }}"
  run_once: true
  vars:
    versions_refusal: "{{ versions_running | kplay.cluster.upgrade_refusal(versions_component, versions_wanted) }}"
