- name: storage
  hosts: masters
  gather_facts: false
