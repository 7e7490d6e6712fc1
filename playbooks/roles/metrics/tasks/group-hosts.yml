# Makes the groups of platform-metrics.yaml. A host that does not answer drops out here, and the others are kept without it.
- name: reach the host
  ping:
  when: inventory_hostname in metrics_hosts

- name: know what it is for
  group_by:
    key: metrics_{{ item }}
  loop: "{{ ['leaving'] if 'metrics' in platform_removed_parts else ['watched', 'serving'] if metrics_is_server else ['watched'] }}"
  changed_when: false
  when: inventory_hostname in metrics_hosts
