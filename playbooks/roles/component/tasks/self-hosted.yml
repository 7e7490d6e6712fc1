# Runs the component as a DaemonSet, whose pods are replaced host by host. Each host keeps a checkpoint (masters/tasks/checkpoints.yml).
# API requests are retried, because the VIP may fail over or the load balancer may restart.
- name: Find the current pod of {{ component_name }}
  k8s_info:
    kind: Pod
    namespace: kube-system
    label_selectors: ["{{ component_label }}"]
    field_selectors: ["spec.nodeName={{ node_name }}"]
  delegate_to: "{{ component_api_host }}"
  register: component_pods_before
  until: component_pods_before is succeeded
  retries: 60
  delay: 1

- name: Prepare the DaemonSet of {{ component_name }}
  guard: none
  block:
    - name: Install the image of {{ component_name }}
      include_tasks: pull.yml
      when: not component_is_up_to_date

    - name: Write the initial checkpoint of {{ component_name }}
      copy: "{{ component_checkpoint | combine({'force': false}) }}"
      vars: { component_pattern: static-pods }

    - name: Apply the DaemonSet of {{ component_name }}
      k8s:
        template: daemonset.yaml.j2
        force_conflicts: true
      delegate_to: "{{ component_api_host }}"
      register: component_daemonset
      until: component_daemonset is succeeded
      retries: 60
      delay: 1

- name: Remove {{ component_name }} from other deployment modes
  include_tasks: remove.yml

# The other control plane nodes may have removed their instances at the same time.
- name: Run {{ component_name }} from its checkpoint during the switch
  include_tasks: run-checkpoint.yml
  when: component_is_control_plane and (component_as_unit.stat.exists or component_as_pod.stat.exists or component_as_container is changed)

# A new kubelet registers its Node as soon as it reaches the API.
- name: Label the node to run {{ component_name }}
  k8s_label:
    name: "{{ node_name }}"
    labels: "{{ {component_label: 'yes'} }}"
  delegate_to: "{{ component_api_host }}"
  register: component_node_label
  until: component_node_label is succeeded
  retries: 300
  delay: 1

- name: Delete the previous pod of {{ component_name }}
  k8s:
    state: absent
    kind: Pod
    namespace: kube-system
    name: "{{ item.metadata.name }}"
  delegate_to: "{{ component_api_host }}"
  loop: "{{ [] if component_is_up_to_date else component_pods_before.resources }}"
  loop_control: { label: "{{ item.metadata.name }}" }
  register: component_pod_deleted
  until: component_pod_deleted is succeeded
  retries: 60
  delay: 1

# If this is the only API server, the API is down until its checkpoint starts.
- name: Wait until the new pod of {{ component_name }} is running
  k8s_info:
    kind: Pod
    namespace: kube-system
    label_selectors: ["{{ component_label }}", "kplay.dev/config={{ component_uid }}"]
    field_selectors: ["spec.nodeName={{ node_name }}", status.phase=Running]
  delegate_to: "{{ component_api_host }}"
  register: component_pods
  until: component_pods.resources | default([]) | map(attribute='metadata.uid') | difference(component_pods_before.resources | map(attribute='metadata.uid')) | length > 0
  retries: 300
  delay: 1
  when: not component_is_up_to_date and not ansible_check_mode

- name: Record whether {{ component_name }} was restarted
  set_fact:
    component_run: "{{ {'changed': not component_is_up_to_date} }}"

- name: Update the checkpoint of {{ component_name }}
  copy: "{{ component_checkpoint }}"
  vars: { component_pattern: static-pods }
  guard: none
