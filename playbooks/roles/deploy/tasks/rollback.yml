- name: give all requests to the version of before
  import_tasks: route.yml
  vars:
    deploy_routing: "{{ deploy_current | combine({'weight': '0'}) }}"

- name: see what last worked
  k8s_info:
    kind: Secret
    name: "{{ app }}.kplay"
    namespace: "{{ app_namespace }}"
  register: deploy_last_good_secret
  no_log: true

# Its objects as they were, not as the inventory has them now: what does not work may be a setting.
- name: run the version of before
  k8s_set:
    name: "{{ deploy_set }}.{{ deploy_side }}"
    namespace: "{{ app_namespace }}"
    template: last-good.yaml.j2
    wait_timeout: "{{ [deploy_timeout | int, platform_timeout | int] | max }}"
  when: deploy_is_in_place

- name: put on record that nothing runs beside it
  k8s:
    kind: ConfigMap
    name: "{{ app }}.kplay"
    namespace: "{{ app_namespace }}"
    definition:
      data: { beside: '', weight: '0' }
    field_manager: kplay-back
    force_conflicts: true

- name: give up the other side
  k8s_set:
    name: "{{ deploy_set }}.{{ deploy_idle_side }}"
    state: absent
