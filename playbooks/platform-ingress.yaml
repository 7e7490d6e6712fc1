- name: ingress
  hosts: masters
  gather_facts: false
