# Tells Prometheus that the nightly run has ended, and how. Without metrics in the inventory it asks no host. docs/guides/platform/metrics.md
#   kplay converge upkeep.yaml --afterwards converged.yaml
- name: tell how the nightly run ended
  hosts: "{{ groups['masters'] | default([]) | first | default('!all') }}"
  gather_facts: false
  tasks:
    - name: let Prometheus know
      include_role:
        name: metrics
        tasks_from: job
      vars:
        metrics_job: converge
        metrics_exit_code: "{{ converge_exit_code }}"
      when: "'metrics' in platform_parts | default([])"
