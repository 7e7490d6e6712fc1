- name: ask it as its users do
  when: app_manifest_sources | length == 0 and deploy_replicas | int > 0
  block:
    - name: find its Service
      k8s_info:
        kind: Service
        name: "{{ app }}-{{ deploy_side }}"
        namespace: "{{ app_namespace }}"
      register: deploy_service

    - name: every answer is a good one
      script: gate.sh {{ (deploy_url ~ (app_resolved.gate or app_resolved.health)) | quote }} {{ deploy_seconds | int }}
      changed_when: false

- name: give it time to fail
  wait_for:
    timeout: "{{ deploy_seconds }}"
  when: app_manifest_sources | length > 0

- name: still have the turn
  import_tasks: check-lock.yml
  when: app_manifest_sources | length > 0

- name: all copies are still ready
  k8s_set:
    name: "{{ deploy_set }}.{{ deploy_side }}"
    namespace: "{{ app_namespace }}"
    template: objects.yaml.j2
    wait_timeout: 5
  when: app_manifest_sources | length > 0

- name: the application's own gate
  include_tasks: "{{ [inventory_dir, app_resolved.gate_tasks] | path_join }}"
  when: app_resolved.gate_tasks != ''
