# Removes hosts from the cluster, in all of their roles, and wipes them last, when nothing depends on them
# (docs/guides/add-and-remove-nodes.md).
#   kplay run scale-in.yaml -e leaving=h6        or -e leaving=h6,h7
- name: Check the hosts to remove
  hosts: "{{ leaving | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the hosts to remove are specified
      assert:
        that: leaving | default('') != '' and scale_hosts | difference(groups['all']) | length == 0
        fail_msg: >-
          Specify the hosts to remove with -e leaving=HOST[,HOST]. They must be hosts of the inventory, not groups.
          Specified: {{ leaving | default('none') }}
      run_once: true
      vars:
        scale_hosts: "{{ (leaving | default('')).split(',') }}"

    - name: Check that a control plane and etcd remain
      assert:
        that:
          - groups['masters'] | difference(scale_hosts) | length > 0
          - groups['etcds'] | difference(scale_hosts) | length > 1 or groups['etcds'] | intersect(scale_hosts) | length == 0
        fail_msg: At least one control plane node and two etcd members must remain. To remove the whole cluster, run teardown.yaml.
      run_once: true
      vars:
        scale_hosts: "{{ leaving.split(',') }}"

    - name: Find an API server that is ready
      include_role:
        name: cluster
        tasks_from: api

    - name: Check whether the host still has a Node
      k8s_info:
        kind: Node
        name: "{{ node_name | default(inventory_hostname) }}"
      delegate_to: "{{ cluster_master }}"
      register: scale_node

- name: Drain the nodes
  hosts: "{{ leaving | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  tasks:
    - name: Drain the node
      include_role:
        name: cordon
        tasks_from: drain
      when: scale_node.resources | length > 0

- name: Remove the etcd members
  hosts: "{{ leaving | default('all') }},&etcds"
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: Find a healthy etcd member
      include_role:
        name: etcd
        tasks_from: find-healthy-member
      vars:
        etcd_excluded_hosts: "{{ leaving.split(',') }}"

    - name: Remove the member from the etcd cluster
      include_role:
        name: etcd
        tasks_from: membership
      vars:
        etcd_member_state: absent

- name: Delete the nodes
  hosts: "{{ leaving | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Wait until no volume is attached to the node
      k8s_info:
        api_version: storage.k8s.io/v1
        kind: VolumeAttachment
      delegate_to: "{{ cluster_master }}"
      register: scale_volumes
      until: node_name | default(inventory_hostname) not in scale_volumes.resources | map(attribute='spec.nodeName')
      retries: "{{ scale_detach_tries | default(60) }}"
      delay: 2

    - name: Delete the Node
      k8s:
        state: absent
        kind: Node
        name: "{{ node_name | default(inventory_hostname) }}"
        wait: true
      delegate_to: "{{ cluster_master }}"

    - name: Record that the host can be wiped
      set_fact:
        wipe_allowed: true

- name: Reconfigure the control plane
  hosts: "masters,!{{ leaving | default('all') | replace(',', ',!') }}"
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: Remove the leaving hosts from the load balancer
      include_role:
        name: loadbalancer
      when: groups['masters'] | intersect(leaving.split(',')) | length > 0

    - name: Remove the leaving etcd members from the API server's endpoints
      include_role:
        name: masters
        tasks_from: apiserver
      when: groups['etcds'] | intersect(leaving.split(',')) | length > 0

- name: Wipe the hosts
  hosts: "{{ leaving | default('all') }}"
  gather_facts: false
  tasks:
    - name: Wipe the host
      include_role:
        name: wipe

    - name: Report the next step
      debug:
        msg: "Removed from the cluster: {{ leaving }}. Now remove these hosts from the inventory."
      run_once: true
