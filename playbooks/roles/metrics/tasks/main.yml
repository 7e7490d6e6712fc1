# Runs after Prometheus and Alertmanager are ready.
- name: Install the health checks
  include_tasks: checks.yml

# Only after all current servers have been verified in this run. The former server's data is kept.
- name: Remove Prometheus and Alertmanager from a former server
  when: not metrics_is_server and metrics_servers is subset(ansible_play_hosts) and 'was server' in metrics_probe.stdout_lines
  include_tasks: remove-units.yml
  vars:
    metrics_units: [alertmanager, prometheus]
    metrics_paths: >-
      {{ [metrics_dir] | product(['prometheus.taken', 'prometheus', 'alertmanager.taken', 'alertmanager']) | map('join', '/') }}

- name: Delete unused versions of the monitoring programs
  shell: |
    for root in {{ metrics_unpacked }}/*; do
      grep -qF "$root" /etc/systemd/system/kplay-*.service || { rm -r "$root" && echo "$root"; } || exit
    done
  register: metrics_pruned
  changed_when: metrics_pruned.stdout != ''

- name: Apply the monitoring objects to Kubernetes
  include_tasks: objects.yml
  when: not metrics_is_new
