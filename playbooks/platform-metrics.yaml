# Metrics and alerts: node-exporter and checks on every host, Prometheus and Alertmanager on two, kube-state-metrics. docs/guides/platform/metrics.md
- name: see which hosts have metrics
  hosts: all
  gather_facts: false
  tasks:
    - name: take part
      include_role:
        name: metrics
        tasks_from: group-hosts
      when: "'metrics' in platform_parts | default([]) or 'metrics' in (remove | default('')).split(',')"

- name: make sure that metrics can work
  hosts: &watched "{{ 'metrics_watched' if 'metrics_watched' in groups else '!all' }}"
  gather_facts: false
  any_errors_fatal: true
  guard: none
  tasks:
    - name: look before anything is changed
      include_role:
        name: metrics
        tasks_from: validate

    # A new Prometheus would miss them at once. Later they come last, so that rules and receivers can be changed while the API is down.
    - name: begin with the objects
      include_role:
        name: metrics
        tasks_from: objects
      when: metrics_is_new

- name: node-exporter, a few hosts at a time
  hosts: *watched
  gather_facts: false
  serial: [1, 20%]
  any_errors_fatal: true
  guard: none
  tasks:
    - name: keep it
      include_role:
        name: metrics
        tasks_from: exporter

- name: Prometheus and Alertmanager, one host at a time
  hosts: "{{ 'metrics_serving' if 'metrics_serving' in groups else '!all' }}"
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  guard: none
  tasks:
    - name: keep them
      include_role:
        name: metrics
        tasks_from: server

- name: checks and kube-state-metrics
  hosts: *watched
  gather_facts: false
  guard: none
  tasks:
    - name: keep them
      include_role:
        name: metrics

- name: metrics that are wanted no more
  hosts: "{{ 'metrics_leaving' if 'metrics_leaving' in groups else '!all' }}"
  gather_facts: false
  guard: none
  tasks:
    - name: remove all of it
      include_role:
        name: metrics
        tasks_from: absent
