- name: refuse what cannot be
  import_tasks: validate.yml

- name: find the API
  include_role:
    name: cluster
    tasks_from: api

- name: prepare for metrics-server
  include_tasks: "{{ 'metrics-server' if 'metrics-server' in addons_enabled else 'no-metrics-server' }}.yml"

- name: run these and no others
  k8s_set:
    name: platform-addons
    state: "{{ 'present' if addons_enabled else 'absent' }}"
    namespace: kplay-addons
    template: "{{ (['namespace'] + addons_enabled) | unique | map('regex_replace', '$', '.yaml.j2') | list }}"
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true

# As long as it is not, no namespace can be deleted.
- name: wait until the API has metrics
  k8s_info:
    api_version: apiregistration.k8s.io/v1
    kind: APIService
    name: v1beta1.metrics.k8s.io
    wait: true
    wait_sleep: 1
    wait_timeout: "{{ platform_timeout }}"
    wait_condition: { type: Available }
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: "'metrics-server' in addons_enabled and not ansible_check_mode"
