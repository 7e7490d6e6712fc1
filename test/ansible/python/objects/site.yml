- name: Probe
  hosts: one
  gather_facts: false
  vars: { of_play: 1 }
  roles: [{ role: probed, tags: [outer] }]
  tasks:
    - name: Include
      include_tasks: included.yml
  handlers:
    - name: Handler
      debug:
