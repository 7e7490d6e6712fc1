- name: Read the deployment lock
  k8s_info:
    kind: ConfigMap
    name: "{{ app }}.kplay-turn"
    namespace: "{{ app_namespace }}"
  register: deploy_lock_now

- name: Check that this run still holds the deployment lock
  assert:
    that: deploy_lock_holder == deploy_lock.result.data.turn
    fail_msg: >-
      Another run has taken over the deployment of {{ app }} ({{ deploy_lock_holder }}), so this run stops. See `kplay status --apps`
    quiet: true
  vars:
    deploy_lock_holder: "{{ deploy_lock_now.resources[0].data.turn | default('it has already finished') }}"
  when: not ansible_check_mode
