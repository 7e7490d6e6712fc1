- name: Route all requests to the previous version
  import_tasks: route.yml
  vars:
    deploy_routing: "{{ deploy_current | combine({'weight': '0'}) }}"

- name: Read the last working objects
  k8s_info:
    kind: Secret
    name: "{{ app }}.kplay"
    namespace: "{{ app_namespace }}"
  register: deploy_last_good_secret
  no_log: true

# Applies the stored objects instead of rendering them again, because a changed setting may be what failed.
- name: Restore the previous version
  k8s_set:
    name: "{{ deploy_set }}.{{ deploy_side }}"
    namespace: "{{ app_namespace }}"
    template: last-good.yaml.j2
    wait_timeout: "{{ [deploy_timeout | int, platform_timeout | int] | max }}"
  when: deploy_is_in_place

- name: Record that no second version is running
  k8s:
    kind: ConfigMap
    name: "{{ app }}.kplay"
    namespace: "{{ app_namespace }}"
    definition:
      data: { beside: '', weight: '0' }
    field_manager: kplay-back
    force_conflicts: true

- name: Delete the idle side
  k8s_set:
    name: "{{ deploy_set }}.{{ deploy_idle_side }}"
    state: absent
