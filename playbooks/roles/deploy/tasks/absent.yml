- name: List the objects that would be deleted
  k8s_set:
    name: "{{ deploy_set }}{{ item }}"
    state: absent
  loop: [.blue, .green, '']
  check_mode: true
  changed_when: false
  diff: false
  register: deploy_removal_preview

- name: Check that deleting data is confirmed
  assert:
    that: with_data | bool or deploy_data | length == 0
    fail_msg: This would delete {{ deploy_data | join(', ') }}, including all data. To confirm, pass -e with_data=true. Nothing was changed
    quiet: true
  vars:
    deploy_data: >-
      {{ deploy_removal_preview.results | map(attribute='deleted') | flatten
      | select('match', 'PersistentVolume|Namespace |CustomResourceDefinition ') | list }}

- name: Delete the application's objects
  k8s_set:
    name: "{{ deploy_set }}{{ item }}"
    state: absent
  loop: [.blue, .green, '']

- name: Delete the deployment record
  k8s:
    state: absent
    kind: "{{ item }}"
    name: "{{ app }}.kplay"
    namespace: "{{ app_namespace }}"
  loop: [Secret, ConfigMap]

- name: Release the deployment lock of an interrupted run
  import_tasks: unlock.yml
