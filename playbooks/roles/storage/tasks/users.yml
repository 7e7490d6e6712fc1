- name: Read the host's Node
  k8s_info:
    kind: Node
    name: "{{ node_name }}"
  delegate_to: "{{ cluster_master }}"
  register: storage_node

# A fenced kubelet that is Ready again has learned that its pods were moved.
- name: Record whether the node may access Ceph
  set_fact:
    storage_is_fenced: "{{ storage_is_tainted }}"
    storage_login: "{{ storage_user if storage_is_ready or not storage_is_tainted else '' }}"
  vars:
    storage_is_tainted: >-
      {{ storage_taint.value in storage_node.resources[0].spec.taints | default([]) | selectattr('key', 'eq', storage_taint.key)
      | map(attribute='value', default='') }}
    storage_is_ready: >-
      {{ 'True' in storage_node.resources[0].status.conditions | default([]) | selectattr('type', 'eq', 'Ready')
      | map(attribute='status') }}

- name: Check that a Ceph host is reachable
  assert:
    that: not storage_is_managed or ceph_admin_host != '' or ansible_check_mode
    fail_msg: No reachable host of [cephs] runs Ceph. Run platform.yaml with all hosts of [cephs]
    quiet: true
  run_once: true

- name: Create the Ceph pools and users for Kubernetes
  include_role:
    name: ceph
    tasks_from: pools-and-users
  vars:
    storage_logins: "{{ ansible_play_hosts | map('extract', hostvars, 'storage_login') | select('defined') | select | list }}"
    ceph_storage_pools: "{{ {storage_rbd_pool: {} } if storage_rbd_images else {} }}"
    ceph_storage_users: >-
      {{ dict(storage_logins | product([storage_node_caps])) | combine({'csi': storage_rbd_caps} if storage_rbd_images else {}) }}
  when: storage_is_managed and ceph_admin_host != ''
