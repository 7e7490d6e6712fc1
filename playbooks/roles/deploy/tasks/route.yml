- name: Verify the deployment lock
  import_tasks: check-lock.yml

- name: Apply the application's Services and routes
  k8s_set:
    name: "{{ deploy_set }}"
    namespace: "{{ app_namespace }}"
    template: routing.yaml.j2
  when: app_manifest_sources | length == 0
