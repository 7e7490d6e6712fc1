# What differs on purpose and no other theme has, a task each (docs/reference/ansible-differences.md).
# differs: ^an owner who does not exist on one
# differs: ^files: \./owned: ansible .*, kplay nothing
# differs: ^a fact of which the host said a part on one .*: msg: ansible .*"2".*, kplay .*1 \+ 1
# differs: ^a term of which the host said a part on one .*: msg: ansible .*x2.*, kplay .*1\+1
# differs: ^only (ansible|kplay): TASK a variable that nobody asks for
# differs: ^HTML in a list on one .*: msg: ansible .*Markup
# differs: ^only (ansible|kplay): TASK hashes that Ansible does not document
# differs: ^other names of add_host's arguments on one
# differs: ^hosts of the play on one .*: msg: ansible .*five.*, kplay \["one"\]
# differs: ^only (ansible|kplay): TASK a script with decrypt
# differs: ^recap: one: ansible .*"ignored":
- name: Differences
  hosts: one
  gather_facts: false
  tasks:
    - name: a host says something
      shell: printf '\173\173 1+1 \175\175'
      register: said
    - name: an owner who does not exist
      copy: { content: x, dest: '{{ scratch }}/owned', owner: nobody-here }
      ignore_errors: true
    - set_fact: { mixed: ['{{ said.stdout }}', '{% raw %}{{ 1 + 1 }}{% endraw %}'] }
    - name: a fact of which the host said a part
      debug: { msg: '{{ mixed }}' }
    - name: a variable that nobody asks for
      debug: { msg: "{{ 'x' if true else broken }}" }
      vars: { broken: '{{ 1 // 0 }}' }
      ignore_errors: true
    - name: a term of which the host said a part
      debug: { msg: "{{ query('items', ['x' ~ said.stdout]) }}" }
    - name: HTML in a list
      debug: { msg: "{{ ['<' | escape] }}" }
    - name: hashes that Ansible does not document
      debug: { msg: "{{ 'x' | password_hash('des_crypt', 'ab') }}" }
      ignore_errors: true
    - name: other names of add_host's arguments
      add_host: { host: five, group: late, ansible_connection: local }
    - name: hosts of the play
      debug: { msg: '{{ ansible_play_hosts }}' }
    - name: a script with decrypt
      script: { cmd: /bin/true, decrypt: false }
      ignore_errors: true
