# Checks that the kubelets can change to kube_version, and sets node_running_version.
- name: Get the versions of the API servers
  include_role:
    name: cluster
    tasks_from: api-versions

- name: Check the version skew between the kubelet and the API servers
  include_role:
    name: versions
    tasks_from: check-skew
  vars:
    versions_component: kubelet
    versions_wanted: ["{{ kube_version }}"]
    versions_other: kube-apiserver
    versions_running: "{{ cluster_running.values() | list }}"
    versions_subject: "kubelets cannot change to {{ kube_version }} while the API servers run {{ cluster_running.values() | unique | sort | join(', ') }}"
  # In check mode the API servers have not been upgraded.
  when: cluster_running | length > 0 and not (ansible_check_mode and kube_version | kplay.cluster.is_next_minor(cluster_running.values()))

# The list of a large cluster has megabytes, so one host alone gets only its own Node.
- name: Get the versions of the kubelets
  k8s_info:
    kind: Node
    name: "{{ omit if node_lists_all | default(false) or ansible_play_batch | length > 1 else node_name }}"
  register: node_objects
  delegate_to: "{{ cluster_running.keys() | first }}"
  run_once: true
  check_mode: false
  when: cluster_running | length > 0

- name: Record the versions of the kubelets
  set_fact:
    node_versions: "{{ dict(node_listed_names | zip(node_listed_versions)) }}"
  run_once: true
  vars:
    node_listed_names: "{{ node_objects.resources | default([]) | map(attribute='metadata.name') | list }}"
    node_listed_versions: "{{ node_objects.resources | default([]) | map(attribute='status.nodeInfo.kubeletVersion', default='') | list }}"

- name: Record the version of this node's kubelet
  set_fact:
    node_running_version: "{{ node_versions.get(node_name, '') | regex_replace('^v', '') }}"
