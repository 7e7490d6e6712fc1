# Waits until the health checks in component_probes pass, and fails with the components that stay unhealthy.
- name: Wait until the host's components are healthy
  guard: none
  shell: "{{ lookup('template', 'probe.sh.j2') }}"
  vars:
    component_wait_for_all: true
    component_probe_timeout: 300
  register: component_probe_result
  changed_when: false

- name: Report the components that are still unhealthy
  fail:
    msg: >-
      Unhealthy on {{ inventory_hostname }}: {{ component_unhealthy | join(', ') }}. To read the log, run on that host:
      {{ component_log_command }}
  when: component_unhealthy | length > 0
