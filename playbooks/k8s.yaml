# The runbook of a cluster, layer by layer; each layer has a tag. site.yaml is all of it.
#   kplay run --limit=etcds -i inventories/cd-prod k8s.yaml --tags etcd
- name: make sure that the hosts can be a cluster
  hosts: etcds:masters:nodes
  gather_facts: false
  tags: preflight
  roles:
    - role: preflight
      when: groups['masters'] | default([]) | length > 0
  # Only a host that is new to the cluster is changed before these checks have their own turn.
  tasks:
    - name: Check the CAs and etcd before a new host is changed
      when: ansible_play_hosts | map('extract', hostvars, 'preflight_facts') | select('defined') | selectattr('member', 'eq', 'no') | list | length > 0
      any_errors_fatal: true
      block:
        - name: Check that this controller has the cluster's CAs
          include_role:
            name: pki
            tasks_from: checks

        - name: Check the members of etcd
          include_role:
            name: etcd
            tasks_from: checks
          when: "'etcds' in group_names"

- name: container runtime
  hosts: etcds:masters:nodes
  gather_facts: false
  tags: runtime
  roles:
    - role: runtime
      when: kube_pattern != 'adopted'

- name: certificates
  hosts: etcds:masters:nodes
  gather_facts: false
  tags: pki
  roles:
    - role: pki
      when: groups['masters'] | default([]) | length > 0
  tasks:
    - name: start anew who has read another kubeconfig
      include_role:
        name: component
        tasks_from: restart-stale-controllers
      when: kube_pattern | default('') == 'adopted' and inventory_hostname in groups['masters']

- name: etcd
  hosts: etcds
  gather_subset: ['!all', network]
  tags: etcd
  roles:
    - etcd

- name: masters behind one address
  hosts: masters
  gather_facts: false
  tags: masters
  pre_tasks:
    - name: have someone who runs pods
      include_role:
        name: node
        tasks_from: bootstrap-kubelet
      when: kube_runs_pods
  roles:
    - role: loadbalancer
      tags: loadbalancer
    - masters

- name: nodes
  hosts: masters:nodes
  gather_facts: false
  tags: nodes
  roles:
    - node
    - role: flannel
      tags: network

# CoreDNS comes up beside the page of the smoke test, which waits for both.
- name: services of the cluster
  hosts: masters
  gather_facts: false
  tags: dns
  roles:
    - coredns

- name: smoke test
  hosts: masters:nodes
  gather_facts: false
  tags: smoke
  roles:
    - smoke
