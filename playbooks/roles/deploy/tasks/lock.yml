# A later run takes the lock over, and the earlier run stops before its next step. So a rollback never waits for the lock.
- name: Acquire the deployment lock
  k8s:
    kind: ConfigMap
    name: "{{ app }}.kplay-turn"
    namespace: "{{ app_namespace }}"
    definition:
      metadata: { labels: { kplay.dev/record: "{{ app }}" } }
      data: { turn: "{{ deploy_by }} began with {{ deploy_version }} at {{ now(true, '%H:%M:%S.%f') }} UTC" }
  register: deploy_lock
  changed_when: false

- name: Read the deployment record again
  k8s_info:
    kind: ConfigMap
    name: "{{ app }}.kplay"
    namespace: "{{ app_namespace }}"
  register: deploy_record_now

- name: Check that the deployment record is unchanged
  assert:
    that: deploy_record_now.resources[0].data | default(deploy_current) == deploy_current
    fail_msg: Another run has deployed {{ app }} since this run started. Check `kplay status --apps`, then run again
    quiet: true
