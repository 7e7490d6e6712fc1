# Kubelet and controller manager get the volumes of storage, or lose them, as with site.yaml. Their versions are upgrade.yaml's to change.
- name: know what runs
  include_role:
    name: node
    tasks_from: skew

- name: refuse to begin between versions
  assert:
    that: node_running_version == kube_version or storage_existing_classes != [] or not kube_storage
    fail_msg: "the kubelet of {{ inventory_hostname }} is {{ node_running_version or 'not there' }}, and kube_version {{ kube_version }}: site.yaml or upgrade.yaml first"
    quiet: true

- name: run the controller manager
  include_role:
    name: masters
    tasks_from: controllers
  when: cluster_running[inventory_hostname] | default('') == kube_version

- name: run the kubelet
  include_role:
    name: node
    tasks_from: kubelet
  when: node_running_version == kube_version
