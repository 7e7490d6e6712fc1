- name: refuse a version that kubelets cannot go to
  import_tasks: skew.yml

- name: ask what a node needs
  include_role:
    name: component
    tasks_from: probe
  vars:
    component_probes: "{{ kube_node_probes }}"

- name: run what a node needs
  import_tasks: components.yml

- name: Label and taint the control plane node
  include_tasks: control-plane.yml
  when: kube_control_plane_taint | bool and inventory_hostname in groups['masters'] and (node_running_version != '' or not ansible_check_mode)

- name: have what kubeadm left in the cluster follow
  import_tasks: kubeadm.yml
  when: kube_pattern == 'adopted'
