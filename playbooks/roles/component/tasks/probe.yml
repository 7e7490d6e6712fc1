# component_ill: whom of component_asked a run has to start anew.
- name: ask what runs here whether it works
  guard: none
  shell: "{{ lookup('template', 'probe.sh.j2') }}"
  vars:
    component_proves: false
    component_patience: 15
  register: component_answers
  changed_when: false
  check_mode: false
