# Only a keepalived that kplay has configured: the host may run one of its own.
- name: Check for a keepalived of the cluster
  stat:
    path: "{{ loadbalancer_dir }}/keepalived.conf"
  register: loadbalancer_had_vip

- name: Remove the cluster's keepalived
  when: loadbalancer_had_vip.stat.exists
  block:
    - name: Stop keepalived
      include_role:
        name: component
        tasks_from: remove
      vars:
        component_name: keepalived
        component_pattern: none

    - name: Remove the configuration of keepalived
      file:
        path: "{{ loadbalancer_dir }}/keepalived.conf"
        state: absent
