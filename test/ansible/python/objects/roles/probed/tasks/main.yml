- name: Action
  probed:
  when: own == 1
  loop: [1]
  notify: Handler
- name: Template
  debug:
    msg: "{{ query('probed') }} {{ hostvars | probed }} {{ hostvars is probed }}"
