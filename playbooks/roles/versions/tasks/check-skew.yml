# Checks that versions_component may run versions_wanted while versions_other runs versions_running; both are lists. versions_subject
# starts the error message. The rules are in src/cluster/versions/rules.ts.
- name: Check the version skew between {{ versions_component }} and {{ versions_other }}
  assert:
    that: versions_refusal == ''
    fail_msg: "{{ versions_subject }}: {{ versions_refusal }}"
  run_once: true
  vars:
    versions_refusal: "{{ versions_wanted | kplay.cluster.skew_refusal(versions_component, versions_other, versions_running) }}"
