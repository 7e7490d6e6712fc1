- name: Find the interface for the VIP
  include_role:
    name: cluster
    tasks_from: interface
  when: node_interface == ''

- name: Write the configuration of {{ loadbalancer_keepalived_name }}
  guard: none
  template:
    src: keepalived.conf.j2
    dest: "{{ loadbalancer_dir }}/keepalived.conf"
    mode: '0644'
  register: loadbalancer_configured
