# Fences a dead or unreachable node off from Ceph, so that its pods can start elsewhere with their volumes.
# platform.yaml lifts the fence when the node is back.
#   kplay run fence.yaml -e lost=h5
- name: Fence the node
  # Every task is delegated, so this host may be the lost one.
  hosts: masters[0]
  gather_facts: false
  vars:
    storage_lost: "{{ lost | default('') }}"
  tasks:
    - name: Check that the node to fence is specified
      assert:
        that: storage_lost in groups['masters'] + groups['nodes'] | default([])
        fail_msg: Specify the node to fence with -e lost=HOST, a host of the group masters or nodes.
        quiet: true

    - name: Find an API server that is ready
      include_role:
        name: cluster
        tasks_from: api

    - name: Check that the node is dead
      include_role:
        name: node
        tasks_from: check-dead
      vars:
        node_lost: "{{ hostvars[storage_lost].node_name | default(storage_lost) }}"

    - name: Block the lost node's access to Ceph volumes
      include_role:
        name: storage
        tasks_from: fence
        public: true

    - name: Taint the node so that Kubernetes deletes its pods
      k8s_taint:
        name: "{{ storage_lost_node }}"
        taints: ["{{ storage_taint }}"]
      delegate_to: "{{ cluster_master }}"
