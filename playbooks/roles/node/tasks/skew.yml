# May kubelets go to kube_version?
- name: know what the API servers run
  include_role:
    name: cluster
    tasks_from: api-versions

- name: refuse a version that is too new or too old for an API server
  include_role:
    name: versions
    tasks_from: beside
  vars:
    versions_component: kubelet
    versions_wanted: ["{{ kube_version }}"]
    versions_other: kube-apiserver
    versions_running: "{{ cluster_running.values() | list }}"
    versions_subject: "kubelets cannot go to {{ kube_version }} while the API servers run {{ cluster_running.values() | unique | sort | join(', ') }}"
  # In a check the masters, whose turn came before, are still what they were.
  when: cluster_running | length > 0 and not (ansible_check_mode and kube_wanted_minor | int == cluster_oldest_minor | int + 1)

- name: know what the kubelets run
  k8s_info:
    kind: Node
  register: node_objects
  delegate_to: "{{ cluster_running.keys() | first }}"
  run_once: true
  check_mode: false
  when: cluster_running | length > 0

- name: know what this one runs
  set_fact:
    node_running_version: "{{ node_objects.resources | default([]) | selectattr('metadata.name', 'eq', node_name) | map(attribute='status.nodeInfo.kubeletVersion') | map('regex_replace', '^v', '') | first | default('') }}"
