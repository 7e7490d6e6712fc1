- name: see whose turn it is
  k8s_info:
    kind: ConfigMap
    name: "{{ app }}.kplay-turn"
    namespace: "{{ app_namespace }}"
  register: deploy_lock_now

- name: leave it to a later run
  assert:
    that: deploy_lock_holder == deploy_lock.result.data.turn
    fail_msg: "another run has taken {{ app }} over: {{ deploy_lock_holder }}"
    quiet: true
  vars:
    deploy_lock_holder: "{{ deploy_lock_now.resources[0].data.turn | default('it has ended already') }}"
  when: not ansible_check_mode
