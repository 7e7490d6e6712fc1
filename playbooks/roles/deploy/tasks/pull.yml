- name: List the Nodes that may run the application
  k8s_info:
    kind: Node
    label_selectors: "{{ app_resolved.nodes.items() | map('join', '=') | list }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
  any_errors_fatal: true
  register: deploy_nodes

- name: Record the names of the eligible Nodes
  set_fact:
    deploy_node_names: "{{ deploy_nodes.resources | map(attribute='metadata.name') | list }}"
  run_once: true

# A node that is down or out of disk space does not block the deployment: its kubelet pulls the image when it needs it.
- name: Pull the application's image
  shell: |
    for image in {{ ([deploy_image] + ([app_stack.image] if app_resolved.source == 'mounted' else [])) | map('quote') | join(' ') }}; do
      [ -z "$({{ kube_ctr }} images ls -q name=="$image")" ] || continue
      {{ kube_ctr }} images pull --hosts-dir /etc/containerd/certs.d "$image" >/dev/null || exit
      echo "$image"
    done
  register: deploy_pull
  changed_when: deploy_pull.stdout != ''
  ignore_errors: true
  ignore_unreachable: true
  when: node_name in deploy_node_names

- name: Check that at least one node has the image
  assert:
    that: 0 in ansible_play_hosts | map('extract', hostvars, 'deploy_pull') | map(attribute='rc', default=1)
    fail_msg: >-
      {{ 'No node can pull ' ~ deploy_image ~ '. Check that build.yaml has pushed it.' if deploy_node_names else 'No node has the labels '
      ~ app_resolved.nodes | to_json ~ '. Label a node, or change `nodes` of the application.' }} Nothing was changed
    quiet: true
  run_once: true
  any_errors_fatal: true
