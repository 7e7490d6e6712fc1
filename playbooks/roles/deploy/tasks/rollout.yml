# The record is written last, so the next run treats whatever an interrupted run left behind as new and checks it again.
- name: Acquire the deployment lock
  include_tasks: lock.yml
  when: not ansible_check_mode

- name: Apply the routing, with no requests for unchecked replicas
  import_tasks: route.yml
  vars:
    deploy_routing: "{{ deploy_current if deploy_version == deploy_current.beside else deploy_current | combine({'weight': '0'}) }}"

- name: Wait until the ingress accepts the HTTPProxy
  k8s_info:
    api_version: projectcontour.io/v1
    kind: HTTPProxy
    name: "{{ app }}"
    namespace: "{{ app_namespace }}"
    wait: true
    wait_sleep: 1
    wait_condition: { type: Valid }
  when: deploy_has_proxy and not ansible_check_mode

- name: Roll out and check the new version
  block:
    - name: Apply the new version
      k8s_set:
        name: "{{ deploy_set }}.{{ deploy_side }}"
        namespace: "{{ app_namespace }}"
        template: objects.yaml.j2
        wait_timeout: "{{ deploy_timeout }}"
      register: deploy_applied

    - name: Check the new version before it gets requests
      include_tasks: gate.yml
      vars:
        deploy_seconds: 2
      when: deploy_is_new and not deploy_is_in_place and not ansible_check_mode

    - name: Route requests to the new version
      import_tasks: route.yml
      vars:
        deploy_routing: "{{ deploy_target }}"

    - name: Check the new version while it gets requests
      include_tasks: gate.yml
      vars:
        deploy_seconds: "{{ app_resolved.soak }}"
      when: deploy_is_new and not ansible_check_mode
  rescue:
    - name: Verify the deployment lock
      import_tasks: check-lock.yml

    - name: Roll back to the previous version
      import_tasks: rollback.yml
      when: deploy_current.version != '' and not ansible_check_mode

    - name: Release the deployment lock
      import_tasks: unlock.yml

    - name: Report the failed deployment
      fail:
        msg: >-
          {{ app }} {{ deploy_version }} failed at "{{ ansible_failed_task.name }}":
          {{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) | default('see above') | trim }}. {{ 'Rolled back: ' ~
          deploy_current.version ~ ' serves all requests' if deploy_current.version else 'There is no previous version to roll back to, so
          it stays deployed' }}

- name: Verify the deployment lock
  import_tasks: check-lock.yml

- name: Write the deployment record
  k8s:
    template: record.yaml.j2
    namespace: "{{ app_namespace }}"
    force_conflicts: true
  when: deploy_is_new

- name: Delete the unused side
  k8s_set:
    name: "{{ deploy_set }}.{{ 'green' if deploy_target.live == 'blue' else 'blue' }}"
    state: absent
  when: deploy_target.beside == ''

- name: Release the deployment lock
  import_tasks: unlock.yml
