# Hosts leave the cluster, with all they are in it. They are wiped last, when nothing needs them any more: see docs/guides/add-and-remove-nodes.md.
#   kplay run scale-in.yaml -e leaving=h6        or -e leaving=h6,h7
- name: make sure that the hosts can leave
  hosts: "{{ leaving | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: refuse to guess
      assert:
        that: leaving | default('') != '' and scale_hosts | difference(groups['all']) | length == 0
        fail_msg: "which hosts? -e leaving=… names hosts, not groups, of the inventory: {{ leaving | default('nobody') }}"
      run_once: true
      vars:
        scale_hosts: "{{ (leaving | default('')).split(',') }}"

    - name: refuse to leave nobody behind
      assert:
        that:
          - groups['masters'] | difference(scale_hosts) | length > 0
          - groups['etcds'] | difference(scale_hosts) | length > 1 or groups['etcds'] | intersect(scale_hosts) | length == 0
        fail_msg: "a master and two members of etcd must stay, at the least; teardown.yaml takes down a whole cluster"
      run_once: true
      vars:
        scale_hosts: "{{ leaving.split(',') }}"

    - name: find the API
      include_role:
        name: cluster
        tasks_from: api

    - name: see whether it is a Node still
      k8s_info:
        kind: Node
        name: "{{ node_name | default(inventory_hostname) }}"
      delegate_to: "{{ cluster_master }}"
      register: scale_node

- name: drain
  hosts: "{{ leaving | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  serial: 1
  tasks:
    - name: drain
      include_role:
        name: cordon
        tasks_from: drain
      when: scale_node.resources | length > 0

- name: leave etcd, one member after the other
  hosts: "{{ leaving | default('all') }},&etcds"
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: find a member that takes requests
      include_role:
        name: etcd
        tasks_from: find-healthy-member
      vars:
        etcd_excluded_hosts: "{{ leaving.split(',') }}"

    - name: leave
      include_role:
        name: etcd
        tasks_from: membership
      vars:
        etcd_member_state: absent

- name: leave Kubernetes
  hosts: "{{ leaving | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: wait until no volume is attached
      k8s_info:
        api_version: storage.k8s.io/v1
        kind: VolumeAttachment
      delegate_to: "{{ cluster_master }}"
      register: scale_volumes
      until: node_name | default(inventory_hostname) not in scale_volumes.resources | map(attribute='spec.nodeName')
      retries: "{{ scale_detach_tries | default(60) }}"
      delay: 2

    - name: delete the Node
      k8s:
        state: absent
        kind: Node
        name: "{{ node_name | default(inventory_hostname) }}"
        wait: true
      delegate_to: "{{ cluster_master }}"

    - name: remember that nothing needs the host any more
      set_fact:
        wipe_allowed: true

- name: masters that need not know them any more
  hosts: "masters,!{{ leaving | default('all') | replace(',', ',!') }}"
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: balance over those that stay
      include_role:
        name: loadbalancer
      when: groups['masters'] | intersect(leaving.split(',')) | length > 0

    - name: use the members of etcd that stay
      include_role:
        name: masters
        tasks_from: apiserver
      when: groups['etcds'] | intersect(leaving.split(',')) | length > 0

- name: wipe
  hosts: "{{ leaving | default('all') }}"
  gather_facts: false
  tasks:
    - name: wipe the host
      include_role:
        name: wipe

    - name: say what is left to do
      debug:
        msg: "{{ leaving }} left the cluster: now take it out of the inventory"
      run_once: true
