# Creates a small test cluster. Its control plane is a pod in a namespace of another cluster, and kwok simulates its nodes.
#   kplay run test-cluster.yaml -e cluster=try1        add -e nodes=20 for nodes, or -e state=absent to remove it
- name: Configure the test cluster
  hosts: localhost
  gather_facts: false
  roles:
    - testcluster
