# A node that is dead or cut off is shut out of Ceph, and then its pods start elsewhere with their volumes. platform.yaml lets it in when it is back.
#   kplay run fence.yaml -e lost=h5
- name: fence a node
  # All is delegated, so this may be the one that is lost.
  hosts: masters[0]
  gather_facts: false
  vars:
    storage_lost: "{{ lost | default('') }}"
  tasks:
    - name: refuse to guess
      assert:
        that: storage_lost in groups['masters'] + groups['nodes'] | default([])
        fail_msg: which host? -e lost=… names a master or node of the inventory
        quiet: true

    - name: find the API
      include_role:
        name: cluster
        tasks_from: api

    - name: refuse to fence a node that works
      include_role:
        name: node
        tasks_from: check-dead
      vars:
        node_lost: "{{ hostvars[storage_lost].node_name | default(storage_lost) }}"

    - name: see that it writes to no volume
      include_role:
        name: storage
        tasks_from: fence
        public: true

    - name: have Kubernetes give up its pods
      k8s_taint:
        name: "{{ storage_lost_node }}"
        taints: ["{{ storage_taint }}"]
      delegate_to: "{{ cluster_master }}"
