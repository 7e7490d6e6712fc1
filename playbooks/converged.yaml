# Reports the exit code of the nightly run to Prometheus (docs/guides/platform/metrics.md). Connects to no host unless
# the platform has metrics.
#   kplay converge upkeep.yaml --afterwards converged.yaml
- name: Report the nightly run
  hosts: "{{ groups['masters'] | default([]) | first | default('!all') }}"
  gather_facts: false
  tasks:
    - name: Publish the run's exit code to Prometheus
      include_role:
        name: metrics
        tasks_from: job
      vars:
        metrics_job: converge
        metrics_exit_code: "{{ converge_exit_code }}"
      when: "'metrics' in platform_parts | default([])"
