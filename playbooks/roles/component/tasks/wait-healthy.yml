# What did not work was started anew: does it work now?
- name: wait until all of it works
  guard: none
  shell: "{{ lookup('template', 'probe.sh.j2') }}"
  vars:
    component_wait_for_all: true
    component_probe_timeout: 300
  register: component_probe_result
  changed_when: false

- name: name what does not work
  fail:
    msg: "{{ component_unhealthy | join(', ') }} on {{ inventory_hostname }} does not work, though it was started anew. Look there: {{ component_log_command }}"
  when: component_unhealthy | length > 0
