# Creates the groups that platform-metrics.yaml uses. An unreachable host drops out here, and the run continues without it.
- name: Check that the monitored host is reachable
  ping:
  when: inventory_hostname in metrics_hosts

- name: Add the host to its monitoring groups
  group_by:
    key: metrics_{{ item }}
  loop: "{{ ['leaving'] if 'metrics' in platform_removed_parts else ['watched', 'serving'] if metrics_is_server else ['watched'] }}"
  changed_when: false
  when: inventory_hostname in metrics_hosts
