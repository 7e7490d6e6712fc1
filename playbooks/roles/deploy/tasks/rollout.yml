# The record is written last. What a killed run has left, the next one therefore takes for new, and tries.
- name: take the turn
  include_tasks: lock.yml
  when: not ansible_check_mode

- name: have its front, and send nothing to copies that are yet to be tried
  import_tasks: route.yml
  vars:
    deploy_routing: "{{ deploy_current if deploy_version == deploy_current.beside else deploy_current | combine({'weight': '0'}) }}"

- name: make sure that the ingress serves it
  k8s_info:
    api_version: projectcontour.io/v1
    kind: HTTPProxy
    name: "{{ app }}"
    namespace: "{{ app_namespace }}"
    wait: true
    wait_sleep: 1
    wait_condition: { type: Valid }
  when: deploy_has_proxy and not ansible_check_mode

- name: try it
  block:
    - name: run the version
      k8s_set:
        name: "{{ deploy_set }}.{{ deploy_side }}"
        namespace: "{{ app_namespace }}"
        template: objects.yaml.j2
        wait_timeout: "{{ deploy_timeout }}"
      register: deploy_applied

    - name: gate, before it gets requests
      include_tasks: gate.yml
      vars:
        deploy_seconds: 2
      when: deploy_is_new and not deploy_is_in_place and not ansible_check_mode

    - name: give it the requests
      import_tasks: route.yml
      vars:
        deploy_routing: "{{ deploy_target }}"

    - name: gate, while it has them
      include_tasks: gate.yml
      vars:
        deploy_seconds: "{{ app_resolved.soak }}"
      when: deploy_is_new and not ansible_check_mode
  rescue:
    - name: still have the turn
      import_tasks: check-lock.yml

    - name: go back
      import_tasks: rollback.yml
      when: deploy_current.version != '' and not ansible_check_mode

    - name: end the turn
      import_tasks: unlock.yml

    - name: say how it stands
      fail:
        msg: >-
          {{ app }} {{ deploy_version }} failed at "{{ ansible_failed_task.name }}": {{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) | default('see above') | trim }}.
          {{ deploy_current.version ~ ' has all requests' if deploy_current.version else 'There is no version to go back to, so it stays as it is' }}

- name: still have the turn
  import_tasks: check-lock.yml

- name: put it on record
  k8s:
    template: record.yaml.j2
    namespace: "{{ app_namespace }}"
    force_conflicts: true
  when: deploy_is_new

- name: give up the side that has nothing to do
  k8s_set:
    name: "{{ deploy_set }}.{{ 'green' if deploy_target.live == 'blue' else 'blue' }}"
    state: absent
  when: deploy_target.beside == ''

- name: end the turn
  import_tasks: unlock.yml
