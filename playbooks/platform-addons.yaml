- name: addons
  hosts: masters
  gather_facts: false
