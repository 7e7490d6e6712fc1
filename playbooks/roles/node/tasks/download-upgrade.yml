- name: Lock the artifacts of the new version
  include_role:
    name: artifacts
    tasks_from: lock
  when: kube_upstream

- name: Download the new kubelet
  include_tasks: download.yml
  when: kube_upstream

- name: Pull the new kube-proxy image
  include_role:
    name: component
    tasks_from: pull
  vars:
    component_name: Kubernetes
    component_image: "{{ kube_images['kube-proxy'] }}"
  when: not kube_upstream or 'proxy' in kube_layers
