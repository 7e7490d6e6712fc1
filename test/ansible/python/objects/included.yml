- name: Notify
  debug: { msg: '{{ own }}' }
  changed_when: true
  notify: Handler
  register: printed
