# Hosts that the inventory has and the cluster does not, join it. Nobody else is touched but who must know them: see docs/guides/add-and-remove-nodes.md.
#   kplay run scale-out.yaml -e new=h7        or -e new=h7,h8
- name: make sure that the new hosts can join
  hosts: "{{ new | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: refuse to guess
      assert:
        that: new is defined
        fail_msg: "which hosts? -e new=… names those that the inventory has and the cluster does not"
      run_once: true

    - name: Check that the cluster runs the inventory's version
      include_role:
        name: cluster
        tasks_from: check-join-version
  roles:
    - role: preflight
      preflight_may_bootstrap: false
  tasks:
    - name: Check that this controller has the cluster's CAs
      include_role:
        name: pki
        tasks_from: checks

- name: Open the firewalls of the other hosts to the new ones
  hosts: "etcds:masters:nodes,!{{ new | default('all') | replace(',', ',!') }}"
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
      when: kube_upstream or inventory_hostname in groups['masters'] + groups['nodes'] | default([])
    - pki

- name: etcd, one member after the other
  hosts: "{{ new | default('all') }},&etcds"
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: find a member that takes requests
      include_role:
        name: etcd
        tasks_from: find-healthy-member
      vars:
        etcd_excluded_hosts: "{{ new.split(',') }}"

    - name: join
      include_role:
        name: etcd
        tasks_from: join

- name: Introduce the new control plane nodes to keepalived
  hosts: "masters,!{{ new | default('all') | replace(',', ',!') }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Add the new VRRP peers
      include_role:
        name: loadbalancer
        tasks_from: peers
      when: groups['masters'] | intersect(new.split(',')) | length > 0

- name: new masters
  hosts: "{{ new | default('all') }},&masters"
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: have someone who runs pods
      include_role:
        name: node
        tasks_from: bootstrap-kubelet
      when: kube_runs_pods
  roles:
    - loadbalancer
    - masters

- name: masters that must know them
  hosts: "masters,!{{ new | default('all') | replace(',', ',!') }}"
  gather_facts: false
  serial: 1
  max_fail_percentage: 0
  tasks:
    - name: balance over the new masters
      include_role:
        name: loadbalancer
      when: groups['masters'] | intersect(new.split(',')) | length > 0

    - name: use the new members of etcd
      include_role:
        name: masters
        tasks_from: apiserver
      when: groups['etcds'] | intersect(new.split(',')) | length > 0

- name: new nodes
  hosts: "{{ new | default('all') }}"
  gather_facts: false
  any_errors_fatal: true
  vars:
    scale_node: "{{ inventory_hostname in groups['masters'] + groups['nodes'] | default([]) }}"
  roles:
    - role: node
      when: scale_node
    - role: flannel
      when: scale_node
    - role: smoke
      when: scale_node
  tasks:
    - name: give it the cluster's volumes
      include_role:
        name: storage
        tasks_from: joined
      when: scale_node and kube_storage
