- hosts: localhost
  gather_facts: false
  handlers:
    - name: Restart
      shell: echo restart >>{{ playbook_dir }}/log
  tasks:
    - name: Configure
      copy: { dest: '{{ playbook_dir }}/conf', content: new }
      notify: Restart
    - name: Ask
      shell: echo asked >>{{ playbook_dir }}/log; echo answer
      register: asked
    - name: Create accounts
      shell: echo {{ item }} >>{{ playbook_dir }}/log
      loop: [bob, carol]
      no_log: true
    - name: Log in
      shell: echo login >>{{ playbook_dir }}/log; true {{ ansible_become_password }} {{ api_token }} https://user:hush-url@example.org
      environment: { LANG: C }
    - name: Wait for the fix
      command: test -e {{ playbook_dir }}/fixed
    - name: Use the answer
      shell: echo {{ asked.stdout }} >>{{ playbook_dir }}/log
      when: asked.rc == 0
