# Adopts a running cluster that kubeadm or kubespray installed: writes its inventory and leaves its components unchanged. One control plane
# node is enough to start from.
#   kplay run adopt.yaml -i 10.0.0.11, -e inventory=inventories/prod
- name: Discover the cluster
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Discover the nodes and etcd members
      include_role:
        name: adopt
        tasks_from: discover

- name: Inspect the hosts
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Collect the host's manifests and etcd settings
      include_role:
        name: adopt
        tasks_from: inspect-host

- name: Write the inventory
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Fetch the CAs and write the inventory
      include_role:
        name: adopt
        tasks_from: write-inventory

# site.yaml runs the same smoke test, so its first run changes nothing.
- name: Run the smoke test
  hosts: masters:nodes
  gather_facts: false
  tasks:
    - name: Request a test page from every node
      include_role:
        name: adopt
        tasks_from: smoke-test
