# Dates, and keys that look like numbers, keep their type and order on the way through tasks.
- name: Python's values
  hosts: all[0]
  gather_facts: false
  vars:
    mixed: { name: a, "8080": b, "443": { "9": c, "1": d } }
  tasks:
    - name: include typed variables
      include_vars: typed.yml
    - name: include them under a name
      include_vars: { file: typed.yml, name: inner }
    - name: print included variables
      debug:
        msg: "= {{ ports }} {{ inner.ports[443] }} {{ expires.year }} {{ inner.expires | type_debug }} {{ stamps[0].utcoffset() }} {{ [expires] | to_yaml }}"
    - name: set a fact
      set_fact: { kept: "{{ mixed | combine({7: 'x', true: 'y'}) }}" }
      register: fact
    - name: loop over dicts
      debug: { msg: "{{ item }}" }
      loop: ["{{ mixed }}", { 2: b, 1: a }]
      register: looped
    - name: print registered results
      debug:
        msg: "= {{ kept }} {{ fact.ansible_facts.kept }} {{ looped.results | map(attribute='item') }} {{ looped.results[0].msg | dict2items }}"
    - name: create a file
      tempfile:
      register: file
      no_log: true
    - name: write a dict to it
      copy: { dest: "{{ file.path }}", content: "{{ mixed }}" }
      no_log: true
    - name: print the file
      debug: { msg: "= {{ lookup('file', file.path) }}" }
    - name: remove the file
      file: { path: "{{ file.path }}", state: absent }
      no_log: true
