# Installs node-exporter and health checks on every host, Prometheus and Alertmanager on two hosts, and kube-state-metrics.
# See docs/guides/platform/metrics.md.
- name: Find the hosts to monitor
  hosts: all
  gather_facts: false
  tasks:
    - name: Group the hosts by their monitoring role
      include_role:
        name: metrics
        tasks_from: group-hosts
      when: "'metrics' in platform_parts | default([]) or 'metrics' in (remove | default('')).split(',')"

- name: Validate the monitoring settings
  hosts: &watched "{{ 'metrics_watched' if 'metrics_watched' in groups else '!all' }}"
  gather_facts: false
  any_errors_fatal: true
  guard: none
  tasks:
    - name: Validate the monitoring settings and hosts
      include_role:
        name: metrics
        tasks_from: validate

    # A new Prometheus would alert at once if these objects were missing. Later runs apply them last, so that rules and receivers can be
    # changed while the API is down.
    - name: Create the Kubernetes objects for a new Prometheus
      include_role:
        name: metrics
        tasks_from: objects
      when: metrics_is_new

- name: Configure node-exporter
  hosts: *watched
  gather_facts: false
  serial: [1, 20%]
  any_errors_fatal: true
  guard: none
  tasks:
    - name: Install node-exporter
      include_role:
        name: metrics
        tasks_from: exporter

- name: Configure Prometheus and Alertmanager
  hosts: "{{ 'metrics_serving' if 'metrics_serving' in groups else '!all' }}"
  gather_facts: false
  serial: 1
  any_errors_fatal: true
  guard: none
  tasks:
    - name: Install Prometheus and Alertmanager
      include_role:
        name: metrics
        tasks_from: server

- name: Configure health checks and kube-state-metrics
  hosts: *watched
  gather_facts: false
  guard: none
  tasks:
    - name: Install the health checks and kube-state-metrics
      include_role:
        name: metrics

- name: Remove monitoring
  hosts: "{{ 'metrics_leaving' if 'metrics_leaving' in groups else '!all' }}"
  gather_facts: false
  guard: none
  tasks:
    - name: Remove all monitoring components
      include_role:
        name: metrics
        tasks_from: absent
