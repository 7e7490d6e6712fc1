- name: delivery
  hosts: masters
  gather_facts: false
