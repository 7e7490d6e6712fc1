- name: metrics
  hosts: masters
  gather_facts: false
