- name: refuse to remove it from some hosts only
  assert:
    that: ansible_limit is not defined
    fail_msg: the hosts that --limit leaves out would raise alerts about the others. Nothing was changed
    quiet: true
  run_once: true

# Those that would tell of the others' end go first.
- name: take it off the hosts
  include_tasks: remove-units.yml
  vars:
    metrics_units: [check, alertmanager, prometheus, node-exporter]
    metrics_paths: [/usr/local/sbin/kplay-check, /run/kplay-check, "{{ metrics_dir }}", "{{ metrics_data }}", "{{ metrics_unpacked }}"]

- name: remove the user
  user:
    name: "{{ metrics_user }}"
    state: absent

- name: remove the objects
  include_tasks: objects.yml
