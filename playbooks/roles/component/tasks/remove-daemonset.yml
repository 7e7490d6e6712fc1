- name: Find the DaemonSet pod of {{ component_name }}
  k8s_info:
    kind: Pod
    namespace: kube-system
    label_selectors: ["{{ component_label }}"]
    field_selectors: ["spec.nodeName={{ node_name }}"]
  delegate_to: "{{ component_api_host }}"
  register: component_pods
  until: component_pods is succeeded
  retries: 60
  delay: 1

- name: Remove the checkpoint of {{ component_name }}
  file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ component_checkpoint_file }}", "{{ kube_dir }}/manifests/{{ component_name }}.checkpoint.yaml"]

- name: Remove the checkpoint service if no checkpoint is left
  guard: none
  shell: |
    ls {{ kube_dir }}/*.checkpoint.yaml 2>/dev/null || ! [ -e /etc/systemd/system/kube-checkpoints.service ] || {
      systemctl disable --now kube-checkpoints
      rm /etc/systemd/system/kube-checkpoints.service {{ kube_dir }}/checkpoints.sh
    }
  changed_when: false

- name: Remove the node's label for {{ component_name }}
  k8s_label:
    name: "{{ node_name }}"
    labels: "{{ {component_label: none} }}"
  delegate_to: "{{ component_api_host }}"
  register: component_node_label
  until: component_node_label is succeeded
  retries: 60
  delay: 1

# Polls the host, because the API may have gone down with this pod.
- name: Wait until the DaemonSet pod of {{ component_name }} has stopped
  guard: none
  shell: while grep -qs "{{ item.metadata.uid | replace('-', '[-_]') }}" /proc/[0-9]*/cgroup; do sleep 1; done
  loop: "{{ component_pods.resources }}"
  loop_control: { label: "{{ item.metadata.name }}" }
  changed_when: false

- name: Find the nodes that still run {{ component_name }}
  k8s_info:
    kind: Node
    label_selectors: ["{{ component_label }}"]
  delegate_to: "{{ component_api_host }}"
  register: component_remaining_nodes
  until: component_remaining_nodes is succeeded
  retries: 60
  delay: 1

- name: Delete the unused DaemonSet of {{ component_name }}
  k8s:
    state: absent
    api_version: apps/v1
    kind: DaemonSet
    namespace: kube-system
    name: "{{ component_name }}"
  delegate_to: "{{ component_api_host }}"
  when: component_remaining_nodes.resources | length == 0
