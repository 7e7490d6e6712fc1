# The order of precedence, where test/ansible/vars/precedence.test.ts does not go: facts, vars_prompt, vars of several roles, register, parameters of includes.
# run: -e everywhere=extra
- name: A host of the inventory
  hosts: one
  gather_facts: false
  tasks:
    - add_host: { name: five, ansible_system: of the inventory }
- name: Facts
  hosts: five
  gather_facts: true
  gather_subset: ['!all', min]
  tasks:
    - name: facts beat host variables of the inventory
      debug: { msg: '{{ ansible_system }} {{ ansible_facts.system }}' }
    - name: variables of a task beat facts
      debug: { msg: '{{ ansible_system }}' }
      vars: { ansible_system: of the task }
- name: Facts of an earlier play
  hosts: five
  gather_facts: false
  vars: { ansible_system: of the play }
  tasks:
    - name: variables of a play beat facts
      debug: { msg: '{{ ansible_system }}' }
- name: Prompts
  hosts: one
  gather_facts: false
  vars: { level: of the play, asked: of the play, everywhere: of the play }
  vars_prompt:
    - { name: number, prompt: Which, default: of the prompt, private: false }
    - { name: level, prompt: Which, default: of the prompt, private: false }
    - { name: everywhere, prompt: Which, default: of the prompt, private: false }
  vars_files: [vars/two.yml]
  tasks:
    - name: vars_prompt beats the inventory, vars_files beat it, extra variables are not asked for
      debug: { msg: '{{ number }} {{ level }} {{ everywhere }}' }
- name: Roles
  hosts: one
  gather_facts: false
  vars: { level: of the play, what: of the play, from_file: of the play }
  pre_tasks:
    - set_fact: { what: of set_fact, param: of set_fact }
  roles:
    - { role: ../precedence/first, param: of the parameter, what: of the parameter, everywhere: of the parameter }
    - ../precedence/second
  tasks:
    - name: variables of roles beat vars_files, and the last role's those of others
      debug: { msg: '{{ level }}' }
    - name: variables of a block beat those of roles
      vars: { level: of the block }
      block:
        - debug: { msg: '{{ level }}' }
        - name: variables of a task beat those of its block
          debug: { msg: '{{ level }}' }
          vars: { level: of the task }
    - include_vars: vars/one.yml
    - name: include_vars beats variables of a task
      debug: { msg: '{{ level }}' }
      vars: { level: of the task }
    - command: echo of register
      register: from_file
    - include_vars: vars/one.yml
    - name: register beats include_vars
      debug: { msg: '{{ from_file.stdout }}' }
    - name: variables of an include beat set_fact, extra variables beat them
      include_tasks: ../precedence/shown.yml
      vars: { what: of the include, everywhere: of the include }
    - name: variables of an import do so too
      import_tasks: ../precedence/shown.yml
      vars: { what: of the import }
    - name: variables of an included role
      include_role: { name: ../precedence/second }
      vars: { what: of the include }
