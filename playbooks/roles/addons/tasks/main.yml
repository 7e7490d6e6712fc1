- name: Validate the add-on settings
  import_tasks: validate.yml

- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

- name: Prepare or clean up metrics-server
  include_tasks: "{{ 'metrics-server' if 'metrics-server' in addons_enabled else 'no-metrics-server' }}.yml"

- name: Apply the enabled add-ons and remove the others
  k8s_set:
    name: platform-addons
    state: "{{ 'present' if addons_enabled else 'absent' }}"
    namespace: kplay-addons
    template: "{{ (['namespace'] + addons_enabled) | unique | map('regex_replace', '$', '.yaml.j2') | list }}"
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true

# No namespace can be deleted while this APIService is unavailable.
- name: Wait for the metrics API to become available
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
