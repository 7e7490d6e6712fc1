# Takes over a cluster that kubeadm or kubespray has made and that runs: writes its inventory, and keeps what runs as it is. Any one master is enough to begin with.
#   kplay run adopt.yaml -i 10.0.0.11, -e inventory=inventories/prod
- name: see what runs
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: ask the cluster
      include_role:
        name: adopt
        tasks_from: discover

- name: see how it is set up
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: look at each host
      include_role:
        name: adopt
        tasks_from: inspect-host

- name: keep it
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: write its inventory
      include_role:
        name: adopt
        tasks_from: write-inventory

# site.yaml does the same, and finds it done.
- name: see that it works
  hosts: masters:nodes
  gather_facts: false
  tasks:
    - name: ask for a page from every node
      include_role:
        name: adopt
        tasks_from: smoke-test
