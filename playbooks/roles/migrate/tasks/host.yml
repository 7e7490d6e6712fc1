# First, so that a package source that is down stops the run while the host still works.
- name: Install keepalived
  include_role:
    name: host
    tasks_from: packages
  vars:
    host_programs: [keepalived]
  when: "'masters' in group_names and 'keepalived' not in kube_unmanaged_components"

- name: Find an API server that is ready
  include_role:
    name: cluster
    tasks_from: api

- name: Drain the node
  include_role:
    name: cordon
    tasks_from: drain
  when: migrate_is_node

- name: Replace the host's runtime and components
  guard: etcd_quorum, apiserver, node_drained
  block:
    - name: Install containerd 2
      include_role:
        name: runtime

    - name: Restart etcd from upstream's image
      include_role:
        name: etcd
        tasks_from: member
      when: "'etcds' in group_names"

    - name: Restart the kubelet with the systemd cgroup driver
      include_tasks: kubelet.yml
      when: migrate_is_node

    - name: Restart the control plane from upstream's images
      include_role:
        name: "{{ migrate_role }}"
      loop: [loadbalancer, masters]
      loop_control:
        loop_var: migrate_role
      when: "'masters' in group_names"

    - name: Restart kube-proxy and flannel from upstream's images
      include_role:
        name: "{{ migrate_role }}"
      loop: [node, flannel]
      loop_control:
        loop_var: migrate_role
      when: migrate_is_node

- name: Uncordon the node
  include_role:
    name: cordon
    tasks_from: uncordon
  when: migrate_is_node

- name: Mark the host as migrated
  include_role:
    name: runtime
    tasks_from: mark-defaults
