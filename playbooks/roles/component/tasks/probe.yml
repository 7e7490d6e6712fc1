# component_unhealthy: whom of component_probes a run has to start anew.
- name: ask what runs here whether it works
  guard: none
  shell: "{{ lookup('template', 'probe.sh.j2') }}"
  vars:
    component_wait_for_all: false
    component_probe_timeout: 15
  register: component_probe_result
  changed_when: false
  check_mode: false
