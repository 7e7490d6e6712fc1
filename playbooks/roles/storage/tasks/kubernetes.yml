# Adds or removes the storage mounts of the kubelet and the controller manager, as site.yaml would. Only upgrade.yaml changes their
# versions.
- name: Read the running Kubernetes versions
  include_role:
    name: node
    tasks_from: skew

- name: Check that the kubelet runs kube_version
  assert:
    that: node_running_version == kube_version or storage_existing_classes != [] or not kube_storage
    fail_msg: >-
      The kubelet on {{ inventory_hostname }} is {{ node_running_version
      or 'not installed' }}, but kube_version is {{ kube_version }}. Run site.yaml
      or upgrade.yaml first
    quiet: true

- name: Update the storage mounts of the controller manager
  include_role:
    name: masters
    tasks_from: controllers
  when: cluster_running[inventory_hostname] | default('') == kube_version

- name: Update the storage mounts of the kubelet
  include_role:
    name: node
    tasks_from: kubelet
  when: node_running_version == kube_version
