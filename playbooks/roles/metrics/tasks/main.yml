# What follows once the servers work.
- name: keep the checks
  include_tasks: checks.yml

# Only when all that take its place were seen to work. Its history stays.
- name: retire a former server
  when: not metrics_is_server and metrics_servers is subset(ansible_play_hosts) and 'was server' in metrics_probe.stdout_lines
  include_tasks: remove-units.yml
  vars:
    metrics_units: [alertmanager, prometheus]
    metrics_paths: "{{ [metrics_dir] | product(['prometheus.taken', 'prometheus', 'alertmanager.taken', 'alertmanager']) | map('join', '/') }}"

- name: remove versions that no unit runs
  shell: |
    for root in {{ metrics_unpacked }}/*; do
      grep -qF "$root" /etc/systemd/system/kplay-*.service || { rm -r "$root" && echo "$root"; } || exit
    done
  register: metrics_pruned
  changed_when: metrics_pruned.stdout != ''

- name: keep the objects
  include_tasks: objects.yml
  when: not metrics_is_new
