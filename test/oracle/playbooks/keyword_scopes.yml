# What keywords apply to, beside how their templates are evaluated (../keywords).
# run:
# run: --tags other
- name: Failures
  hosts: one
  gather_facts: false
  vars: { word: evaluated }
  tasks:
    - tags: outer
      ignore_errors: false
      block:
        - name: fails, {{ word }}
          ansible.builtin.command: { cmd: 'false {{ word }}', chdir: '{{ nope | default(omit) }}' }
          tags: [inner]
          when: word is defined
          register: out
          become: '{{ word == "other" }}'
          environment: { A: '{{ word }}' }
          vars: { own: '{{ word }}' }
          notify: '{{ word }}'
          timeout: '30'
      rescue:
        - &show
          debug:
            msg: "{{ ansible_failed_task | dict2items | rejectattr('key', 'in', hidden) | items2dict }}"
          vars: { hidden: [uuid, finalized, squashed, loop_control, tags, parent, parent_type, implicit, resolved_action] }
        - debug: { msg: '{{ ansible_failed_task.tags | sort }} {{ ansible_failed_result.invocation.module_args.stdin_add_newline }}' }
        - debug: { msg: "{{ ansible_failed_result.keys() | reject('match', '_ansible') | sort }}" }
    - block:
        - shell: exit {{ item }}
          with_items: [0, 1]
          loop_control: { label: x }
          failed_when: item == 1
      rescue:
        - *show
        - debug: { msg: '{{ ansible_failed_task.loop_control.label }} {{ ansible_failed_result.results | map(attribute="rc") | list }}' }

    - name: a task that fails sets no facts
      set_fact: { 'set_{{ item }}': 1 }
      loop: [a, b]
      failed_when: item == 'b'
      ignore_errors: true
    - debug: { msg: '{{ set_a is defined }} {{ set_b is defined }}' }

    - name: a lookup in a keyword runs once
      debug: { msg: x }
      ignore_errors: "{{ lookup('pipe', 'echo x >>' ~ scratch ~ '/lookups') == '' }}"
      failed_when: true
    - meta: noop
      when: nope
    - meta: reset_connection
      when: nope

    - name: a delegate has the variables of the task
      raw: id -un
      delegate_to: two
      vars: { ansible_become: true, ansible_become_user: nobody }
    - debug: { msg: '{{ ansible_delegated_vars.two.own }} {{ ansible_delegated_vars.two.number }}' }
      delegate_to: two
      vars: { own: of the task }

- name: Facts of a play with tags {{ nope }}
  hosts: pair
  tags: facts
  run_once: true
  check_mode: '{{ number == 0 }}'
  gather_subset: ['!all', '!min']
  tasks: []
