- name: Check the kubelet's version skew
  import_tasks: skew.yml

- name: Probe the node components
  include_role:
    name: component
    tasks_from: probe
  vars:
    component_probes: "{{ kube_node_probes }}"

- name: Run the kubelet and kube-proxy
  import_tasks: components.yml

- name: Label and taint the control plane node
  include_tasks: control-plane.yml
  when: kube_control_plane_taint | bool and inventory_hostname in groups['masters'] and (node_running_version != '' or not ansible_check_mode)

- name: Update the version in kubeadm's cluster objects
  import_tasks: kubeadm.yml
  when: kube_pattern == 'adopted'
