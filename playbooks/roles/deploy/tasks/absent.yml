- name: see what would go
  k8s_set:
    name: "{{ deploy_set }}{{ item }}"
    state: absent
  loop: [.blue, .green, '']
  check_mode: true
  changed_when: false
  diff: false
  register: deploy_removal_preview

- name: refuse to delete data unasked
  assert:
    that: with_data | bool or deploy_data | length == 0
    fail_msg: "{{ deploy_data | join(', ') }} would be deleted with all that is in it; -e with_data=true consents. Nothing was changed"
    quiet: true
  vars:
    deploy_data: "{{ deploy_removal_preview.results | map(attribute='deleted') | flatten | select('match', 'PersistentVolume|Namespace |CustomResourceDefinition ') | list }}"

- name: take it away
  k8s_set:
    name: "{{ deploy_set }}{{ item }}"
    state: absent
  loop: [.blue, .green, '']

- name: forget it
  k8s:
    state: absent
    kind: "{{ item }}"
    name: "{{ app }}.kplay"
    namespace: "{{ app_namespace }}"
  loop: [Secret, ConfigMap]

- name: end the turn of a run that was killed
  import_tasks: unlock.yml
