- name: refuse logs that cannot work
  assert:
    that: item.holds | bool
    fail_msg: "{{ item.rule }}. Nothing was changed"
    quiet: true
  run_once: true
  any_errors_fatal: true
  loop_control:
    label: "{{ item.rule }}"
  loop:
    - rule: "[log_brokers] has one host or three; or none, and logs_kafka has bootstrap.servers"
      holds: "{{ ('bootstrap.servers' in logs_kafka and not logs_brokers) if logs_kafka else logs_brokers | length in [1, 3] }}"
    - rule: "[log_stores] has 1 to {{ logs_max_stores }} hosts; or none, and logs_opensearch has a url without a password in it"
      holds: >-
        {{ (logs_opensearch.url | default('') is match('https?://[^@]+$') and not logs_stores) if logs_opensearch
        else 0 < logs_stores | length <= logs_max_stores }}
    - rule: hosts of [log_brokers] and [log_stores] are in [masters] or [nodes]
      holds: "{{ (logs_brokers + logs_stores) is subset(logs_hosts) }}"
    - rule: logs_days, logs_broker_hours and logs_indexers are whole numbers, 1 or more
      holds: "{{ [logs_days, logs_broker_hours, logs_indexers] | map('string') | reject('match', '[1-9][0-9]*$') | list == [] }}"
    - rule: logs_store_size, logs_broker_size and logs_spool_size are sizes such as 500M or 10G
      holds: "{{ [logs_store_size, logs_broker_size, logs_spool_size] | map('string') | reject('match', '[1-9][0-9]*[MGT]$') | list == [] }}"
    - rule: logs_broker_memory is 512Mi or more and logs_store_memory 768Mi or more, in Mi or Gi
      holds: >-
        {{ [logs_broker_memory, logs_store_memory] | map('string') | reject('match', '[0-9]+[MG]i$') | list == []
        and logs_broker_memory[:-1] | human_to_bytes >= '512M' | human_to_bytes and logs_store_memory[:-1] | human_to_bytes >= '768M' | human_to_bytes }}
    - rule: logs_name has lower-case letters, digits and -
      holds: "{{ logs_name is match('[a-z][a-z0-9-]*$') }}"
    - rule: logs_under is an absolute path
      holds: "{{ logs_under is abs }}"
    - rule: logs_collector names an image
      holds: "{{ not logs_collector or 'image' in logs_collector }}"
