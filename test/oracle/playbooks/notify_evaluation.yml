# `notify` is evaluated for each item, before the module runs.
- name: Templates in notify
  hosts: one
  gather_facts: false
  tasks:
    - name: Each item names its handler
      debug: { msg: x }
      changed_when: true
      loop: [a, b]
      notify: restart {{ item }}
    - meta: flush_handlers

    - name: An item may name none
      debug: { msg: x }
      changed_when: true
      loop: [{ handler: restart c }, {}]
      notify: "{{ item.handler | default([]) }}"
    - meta: flush_handlers

    - name: An unchanged item notifies if another one changed, a skipped item does not
      debug: { msg: x }
      changed_when: item == 'a'
      when: item != 'c'
      loop: [a, b, c]
      notify: restart {{ item }}
    - meta: flush_handlers

    - name: No item changed
      debug: { msg: x }
      loop: [a, b]
      notify: restart {{ item }}
    - meta: flush_handlers

    - name: The task's own fact is not set yet
      set_fact: { which: restart a }
      changed_when: true
      notify: "{{ which | default('restart b') }}"
    - meta: flush_handlers

    - name: The task's own result is not registered yet
      debug: { msg: restart a }
      changed_when: true
      register: own
      notify: "{{ own.msg | default('restart c') }}"
    - meta: flush_handlers

    - name: Omitted
      debug: { msg: x }
      changed_when: true
      notify: "{{ unset | default(omit) }}"
    - meta: flush_handlers

    - notify: [restart a, restart b]
      block:
        - name: Omitted in a block that notifies
          debug: { msg: x }
          changed_when: true
          notify: "{{ unset | default(omit) }}"
    - meta: flush_handlers

    - name: Undefined, but skipped
      debug: { msg: x }
      when: false
      notify: "{{ unset }}"
  handlers:
    - { name: restart a, debug: { msg: a } }
    - { name: restart b, debug: { msg: b } }
    - { name: restart c, debug: { msg: c } }
