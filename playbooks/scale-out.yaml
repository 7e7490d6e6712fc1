# Adds hosts that are in the inventory but not yet in the cluster. On the other hosts, only the configuration that lists the new ones
# changes (docs/guides/add-and-remove-nodes.md).
#   kplay run scale-out.yaml -e new=h7        or -e new=h7,h8
- name: Check the new hosts
  hosts: "{{ new | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: Check that the hosts to add are specified
      assert:
        that: new is defined
        fail_msg: Specify the hosts to add with -e new=HOST[,HOST]. They must be in the inventory and not yet in the cluster.
      run_once: true

    - name: Check that the cluster runs the inventory's version
      include_role:
        name: cluster
        tasks_from: check-join-version

    - name: Check that the cluster has the inventory's pod network
      include_role:
        name: cluster
        tasks_from: check-network
      when: "'network' in kube_layers"
  roles:
    - role: preflight
      preflight_may_bootstrap: false
  tasks:
    - name: Check that this controller has the cluster's CAs
      include_role:
        name: pki
        tasks_from: checks

- name: Open the firewalls
  hosts: "{{ ['etcds', 'masters', 'nodes', 'cephs'] | select('in', groups) | join(',') }},!{{ new | default('all') | replace(',', ',!') }}"
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Open the firewall to the new hosts
      include_role:
        name: host
        tasks_from: firewall
      when: kube_defaults | default(1) | int >= 2 or host_firewall | default('keep') == 'open'

- name: Prepare the new hosts
  hosts: "{{ new | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: runtime
      when: kube_upstream or 'masters' in group_names or 'nodes' in group_names
    - pki

- name: Add the etcd members
  hosts: "{{ new | default('all') }},&etcds"
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: Find a healthy etcd member
      include_role:
        name: etcd
        tasks_from: find-healthy-member
      vars:
        etcd_excluded_hosts: "{{ new.split(',') }}"

    - name: Add the member to the etcd cluster
      include_role:
        name: etcd
        tasks_from: join

- name: Update the VRRP peers
  hosts: "masters,!{{ new | default('all') | replace(',', ',!') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Add the new VRRP peers
      include_role:
        name: loadbalancer
        tasks_from: peers
      when: groups['masters'] | intersect(new.split(',')) | length > 0

- name: Install the new control plane nodes
  hosts: "{{ new | default('all') }},&masters"
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: Start the kubelet before the control plane pods
      include_role:
        name: node
        tasks_from: bootstrap-kubelet
      when: kube_runs_pods
  roles:
    - loadbalancer
    - masters

- name: Reconfigure the control plane
  hosts: "masters,!{{ new | default('all') | replace(',', ',!') }}"
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: Add the new control plane nodes to the load balancer
      include_role:
        name: loadbalancer
      when: groups['masters'] | intersect(new.split(',')) | length > 0

    - name: Add the new etcd members to the API server's endpoints
      include_role:
        name: masters
        tasks_from: apiserver
      when: groups['etcds'] | intersect(new.split(',')) | length > 0

- name: Join the new nodes
  hosts: "{{ new | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  vars:
    scale_node: "{{ 'masters' in group_names or 'nodes' in group_names }}"
  roles:
    - role: node
      when: scale_node
    - role: flannel
      when: scale_node
    - role: cilium
      when: scale_node
    - role: tenants
      when: scale_node
    - role: smoke
      when: scale_node
  tasks:
    - name: Set up the cluster's storage on the new node
      include_role:
        name: storage
        tasks_from: joined
      when: scale_node and kube_storage
