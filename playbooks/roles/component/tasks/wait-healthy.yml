# What did not work was started anew: does it work now?
- name: wait until all of it works
  guard: none
  shell: "{{ lookup('template', 'probe.sh.j2') }}"
  vars:
    component_proves: true
    component_patience: 300
  register: component_answers
  changed_when: false

- name: name what does not work
  fail:
    msg: "{{ component_ill | join(', ') }} on {{ inventory_hostname }} does not work, though it was started anew. Look there: {{ component_log }}"
  when: component_ill | length > 0
