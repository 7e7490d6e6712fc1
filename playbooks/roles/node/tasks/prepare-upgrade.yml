# Checks that the nodes can change to kube_version, and downloads the new version.
- name: Find an API server that is ready
  include_role:
    name: cluster
    tasks_from: api

- name: Check the kubelet's version skew
  import_tasks: skew.yml

- name: Record the version to roll back to and the nodes that are already down
  set_fact:
    node_version_before: "{{ node_running_version or kube_version }}"
    nodes_down: "{{ node_objects.resources | kplay.cluster.hosts_down(node_names_by_host) }}"

- name: Plan the batches of nodes
  include_tasks: plan-batches.yml
  when: upgrade_batch | default(1) | string != '1'

- name: Lock the artifacts of the new version
  include_role:
    name: artifacts
    tasks_from: lock
  when: kube_upstream

- name: Download the kubelet before the node is drained
  include_tasks: download.yml
  when: kube_upstream

- name: Pull the new kube-proxy image before the node is drained
  include_role:
    name: component
    tasks_from: pull
  vars:
    component_name: Kubernetes
    component_image: "{{ kube_images['kube-proxy'] }}"
  when: not kube_upstream or 'proxy' in kube_layers
