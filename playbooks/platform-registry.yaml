- name: registry
  hosts: masters
  gather_facts: false
