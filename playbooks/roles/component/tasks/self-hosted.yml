# A DaemonSet of the cluster, whose pod on this host is replaced when it is this host's turn. A checkpoint of it stays here (role masters, checkpoints.yml).
# The API may be away for a moment: its address moves, or what it is reached through was started anew.
- name: see which pod of {{ component_name }} runs here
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

- name: have what it needs
  guard: none
  block:
    - name: have its image
      include_tasks: pull.yml
      when: not component_is_up_to_date

    - name: have a checkpoint, before there is one that has worked
      copy: "{{ component_checkpoint | combine({'force': false}) }}"
      vars: { component_pattern: static-pods }

    - name: say what {{ component_name }} is
      k8s:
        template: daemonset.yaml.j2
        force_conflicts: true
      delegate_to: "{{ component_api_host }}"
      register: component_daemonset
      until: component_daemonset is succeeded
      retries: 60
      delay: 1

- name: give up another pattern
  include_tasks: remove.yml

# The other masters may have given up theirs at the same time.
- name: do not be without it
  include_tasks: run-checkpoint.yml
  when: component_is_control_plane and (component_as_unit.stat.exists or component_as_pod.stat.exists or component_as_container is changed)

# A kubelet that has just begun registers its Node as soon as it finds the API.
- name: have it on this host
  k8s_label:
    name: "{{ node_name }}"
    labels: "{{ {component_label: 'yes'} }}"
  delegate_to: "{{ component_api_host }}"
  register: component_node_label
  until: component_node_label is succeeded
  retries: 300
  delay: 1

- name: end the pod of before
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

# The only API server of a cluster takes the API with it. Its checkpoint brings that back.
- name: wait until the kubelet runs the new one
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

- name: know whether it was started
  set_fact:
    component_run: "{{ {'changed': not component_is_up_to_date} }}"

- name: have a checkpoint of the one that works
  copy: "{{ component_checkpoint }}"
  vars: { component_pattern: static-pods }
  guard: none
