# Of two runs the later one wins, and the other stops before its next step. So nobody who must go back waits for a lock.
- name: take the turn
  k8s:
    kind: ConfigMap
    name: "{{ app }}.kplay-turn"
    namespace: "{{ app_namespace }}"
    definition:
      metadata: { labels: { kplay.dev/record: "{{ app }}" } }
      data: { turn: "{{ deploy_by }} began with {{ deploy_version }} at {{ now(true, '%H:%M:%S.%f') }} UTC" }
  register: deploy_lock
  changed_when: false

- name: see what is on record by now
  k8s_info:
    kind: ConfigMap
    name: "{{ app }}.kplay"
    namespace: "{{ app_namespace }}"
  register: deploy_record_now

- name: refuse to go by an old record
  assert:
    that: deploy_record_now.resources[0].data | default(deploy_current) == deploy_current
    fail_msg: "somebody has deployed {{ app }} since this run began: see kplay status --apps, and run again"
    quiet: true
