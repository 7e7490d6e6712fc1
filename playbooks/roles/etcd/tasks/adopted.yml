- name: Run the adopted static pod of etcd
  include_role:
    name: component
  vars:
    component_pattern: adopted
    component_name: etcd
    component_image: "{{ etcd_image }}"

- name: Record whether etcd was restarted
  set_fact:
    etcd_run: "{{ component_run }}"
