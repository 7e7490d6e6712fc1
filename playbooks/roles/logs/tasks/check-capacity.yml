- name: Check that the nodes have enough memory for Kafka and OpenSearch
  include_role:
    name: platform
    tasks_from: check-memory
  loop:
    - { what: Kafka, memory: "{{ logs_broker_memory }}", nodes: "{{ logs_brokers | length }}" }
    - { what: OpenSearch, memory: "{{ logs_store_memory }}", nodes: "{{ logs_stores | length }}" }
  loop_control:
    loop_var: platform_memory_request

- name: List the volumes that hold log data
  k8s_info:
    kind: PersistentVolume
    label_selectors: [kplay.dev/set=platform-logs]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: logs_volumes

# Kafka's voters are fixed at bootstrap.
- name: Check that no host with log data has left its group
  assert:
    that: >-
      not item.value or not logs_volume_hosts or logs_volume_hosts is subset(item.value)
      and (item.key == 'store' or logs_volume_annotations[0]['kplay.dev/of'] | int == item.value | length)
    fail_msg: >-
      The {{ item.key }}s' data is on {{ logs_volume_hosts | join(', ') }}, but [log_{{ item.key }}s] has {{ item.value | join(', ') }}.
      Restore the group, or move the data as docs/guides/platform/logs.md describes. Nothing was changed
    quiet: true
  vars:
    logs_volume_annotations: >-
      {{ logs_volumes.resources | selectattr('spec.storageClassName', 'eq', 'logs-' ~ item.key) | map(attribute='metadata.annotations')
      | list }}
    logs_volume_hosts: >-
      {{ logs_volume_annotations | map('dict2items') | flatten | selectattr('key', 'eq', 'kplay.dev/host') | map(attribute='value')
      | list }}
  loop: "{{ logs_data_hosts | dict2items }}"
  run_once: true
  any_errors_fatal: true
