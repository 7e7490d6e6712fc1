- name: logs
  hosts: masters
  gather_facts: false
