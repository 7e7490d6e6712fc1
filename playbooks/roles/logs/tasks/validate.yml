- name: Validate the logging settings and groups
  assert:
    that: logs_problems == []
    fail_msg: "{{ logs_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    logs_problems: >-
      {{ {
      'logs_kafka': logs_kafka, 'logs_opensearch': logs_opensearch, 'logs_collector': logs_collector,
      'logs_days': logs_days, 'logs_broker_hours': logs_broker_hours, 'logs_indexers': logs_indexers,
      'logs_store_size': logs_store_size, 'logs_broker_size': logs_broker_size, 'logs_spool_size': logs_spool_size,
      'logs_broker_memory': logs_broker_memory, 'logs_store_memory': logs_store_memory,
      'logs_name': logs_name, 'logs_under': logs_under,
      } | kplay.cluster.logs_problems({
      'brokers': logs_brokers,
      'stores': logs_stores,
      'max_stores': logs_max_stores,
      'cluster_hosts': logs_hosts,
      'is_upstream': kube_upstream,
      }) }}
  run_once: true
  any_errors_fatal: true
