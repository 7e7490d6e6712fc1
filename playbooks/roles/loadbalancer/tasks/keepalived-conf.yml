- name: Find the interface for the VIP
  include_role:
    name: cluster
    tasks_from: interface
  when: node_interface == ''

- name: write what {{ loadbalancer_keepalived_name }} reads
  guard: none
  template:
    src: keepalived.conf.j2
    dest: "{{ loadbalancer_dir }}/keepalived.conf"
    mode: '0644'
  register: loadbalancer_configured
