- name: Check whether the host has an ingress load balancer
  stat:
    path: "{{ ingress_dir }}"
  register: ingress_dir_stat

- name: Remove the ingress load balancer
  include_tasks: balancer.yml
  vars:
    ingress_balancer_tasks: absent
  when:
    - ingress_dir_stat.stat.exists
    - "'ingress' in platform_removed_parts or inventory_hostname not in ingress_hosts or ingress_uses_metallb"
