- name: Download the kubelet
  include_role:
    name: artifacts
    tasks_from: file
  vars:
    artifacts_file: kubelet
    artifacts_version: "{{ kube_release }}"
