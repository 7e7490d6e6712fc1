# Installs or reconciles a cluster, layer by layer. Each layer has a tag. site.yaml runs all of them.
#   kplay run --limit=etcds -i inventories/cd-prod k8s.yaml --tags etcd
- name: Run the preflight checks
  hosts: etcds:masters:nodes
  gather_facts: false
  tags: preflight
  roles:
    - role: preflight
      when: groups['masters'] | default([]) | length > 0
  # The pki and etcd roles repeat these checks. Only a host that is new to the cluster would be changed before those roles run.
  tasks:
    - name: Find out whether a host is new to the cluster
      set_fact:
        preflight_has_new_host: "{{ 'no' in ansible_play_hosts | map('extract', hostvars, ['preflight_facts', 'member']) | select('defined') }}"
      run_once: true

    - name: Check the CAs and etcd before a new host is changed
      when: preflight_has_new_host
      any_errors_fatal: true
      block:
        - name: Check that this controller has the cluster's CAs
          include_role:
            name: pki
            tasks_from: checks

        - name: Check the etcd members
          include_role:
            name: etcd
            tasks_from: checks
          when: "'etcds' in group_names"

- name: Install the container runtime
  hosts: etcds:masters:nodes
  gather_facts: false
  tags: runtime
  roles:
    - role: runtime
      when: kube_pattern != 'adopted'

- name: Issue the certificates
  hosts: etcds:masters:nodes
  gather_facts: false
  tags: pki
  roles:
    - role: pki
      when: groups['masters'] | default([]) | length > 0
  tasks:
    - name: Restart the controllers whose kubeconfig was renewed
      include_role:
        name: component
        tasks_from: restart-stale-controllers
      when: kube_pattern | default('') == 'adopted' and inventory_hostname in groups['masters']

- name: Install etcd
  hosts: etcds
  gather_subset: ['!all', network]
  tags: etcd
  roles:
    - etcd

- name: Install the control plane
  hosts: masters
  gather_facts: false
  tags: masters
  pre_tasks:
    - name: Start the kubelet before the control plane pods
      include_role:
        name: node
        tasks_from: bootstrap-kubelet
      when: kube_runs_pods
  roles:
    - role: loadbalancer
      tags: loadbalancer
    - masters

- name: Install the kubelet and the pod network
  hosts: masters:nodes
  gather_facts: false
  tags: nodes
  roles:
    - node
    - role: flannel
      tags: network
    - role: cilium
      tags: network

# CoreDNS starts in parallel with the pods of the smoke test, which waits for both.
- name: Install CoreDNS
  hosts: masters
  gather_facts: false
  tags: dns
  roles:
    - coredns

- name: Install the network policies and MetalLB
  hosts: masters:nodes
  gather_facts: false
  roles:
    - role: policies
      tags: policies
    - role: tenants
      tags: tenants
    - role: metallb
      tags: metallb

- name: Run the smoke test
  hosts: masters:nodes
  gather_facts: false
  tags: smoke
  roles:
    - smoke
