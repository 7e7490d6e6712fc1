- name: Check that the run includes all monitored hosts
  assert:
    that: ansible_limit is not defined
    fail_msg: >-
      Monitoring must be removed from all hosts at once, or the remaining hosts would alert about the others. Run again without --limit.
      Nothing was changed
    quiet: true
  run_once: true

# Components that would alert about the others are removed first.
- name: Remove monitoring from the host
  include_tasks: remove-units.yml
  vars:
    metrics_units: [check, alertmanager, prometheus, node-exporter]
    metrics_paths: [/usr/local/sbin/kplay-check, /run/kplay-check, "{{ metrics_dir }}", "{{ metrics_data }}", "{{ metrics_unpacked }}"]

- name: Remove the monitoring user
  user:
    name: "{{ metrics_user }}"
    state: absent

- name: Remove the monitoring objects from Kubernetes
  include_tasks: objects.yml
