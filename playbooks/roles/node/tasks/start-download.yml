# With kube_defaults 1 a node needs the same large image as the control plane. prepare-upgrade.yml waits for it.
- name: Start pulling the new image in the background
  guard: none
  docker_image:
    name: "{{ kube_images['kube-proxy'] }}"
    source: pull
  async: "{{ node_pull_seconds }}"
  poll: 0
  register: node_pull
  changed_when: false
  when:
    - not kube_upstream and kube_pattern != 'adopted' and not ansible_check_mode
    - group_names | intersect(['etcds', 'masters']) | length == 0
