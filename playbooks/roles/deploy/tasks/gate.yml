- name: Check the new version over HTTP
  when: app_manifest_sources | length == 0 and deploy_replicas | int > 0
  block:
    - name: Look up the new version's Service
      k8s_info:
        kind: Service
        name: "{{ app }}-{{ deploy_side }}"
        namespace: "{{ app_namespace }}"
      register: deploy_service

    - name: Check that the new version responds without errors
      script: gate.sh {{ (deploy_url ~ (app_resolved.gate or app_resolved.health)) | quote }} {{ deploy_seconds | int }}
      changed_when: false

- name: Wait for the soak period
  wait_for:
    timeout: "{{ deploy_seconds }}"
  when: app_manifest_sources | length > 0

- name: Verify the deployment lock
  import_tasks: check-lock.yml
  when: app_manifest_sources | length > 0

- name: Check that all replicas are still ready
  k8s_set:
    name: "{{ deploy_set }}.{{ deploy_side }}"
    namespace: "{{ app_namespace }}"
    template: objects.yaml.j2
    wait_timeout: 5
  when: app_manifest_sources | length > 0

- name: Run the application's gate_tasks
  include_tasks: "{{ [inventory_dir, app_resolved.gate_tasks] | path_join }}"
  when: app_resolved.gate_tasks != ''
