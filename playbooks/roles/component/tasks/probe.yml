# Runs the health checks in component_probes. component_unhealthy then lists the components that need a restart.
- name: Probe the health of the host's components
  guard: none
  shell: "{{ lookup('template', 'probe.sh.j2') }}"
  vars:
    component_wait_for_all: false
    component_probe_timeout: 15
  register: component_probe_result
  changed_when: false
  check_mode: false
