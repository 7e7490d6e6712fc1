- name: still have the turn
  import_tasks: check-lock.yml

- name: send the requests where they belong
  k8s_set:
    name: "{{ deploy_set }}"
    namespace: "{{ app_namespace }}"
    template: routing.yaml.j2
  when: app_manifest_sources | length == 0
