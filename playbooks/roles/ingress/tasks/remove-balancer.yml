- name: see whether the host has balanced
  stat:
    path: "{{ ingress_dir }}"
  register: ingress_here

- name: balance no more
  include_tasks: balancer.yml
  vars:
    ingress_balancer_tasks: absent
  when: ingress_here.stat.exists and ('ingress' in platform_leaving or inventory_hostname not in ingress_hosts)
