- name: Lock the artifacts of the new version
  include_role:
    name: artifacts
    tasks_from: lock
  when: kube_upstream

# One host at a time: unpacking an image competes with etcd for disk and CPU, and must not slow down a quorum.
- name: Pull the new control plane images before any component restarts
  include_role:
    name: component
    tasks_from: pull
  loop: "{{ ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] | map('extract', kube_images) | unique }}"
  loop_control:
    loop_var: component_image
  vars:
    component_name: Kubernetes
    component_pulls_at_once: 1
