# Migrates a cluster from kube_defaults 1 to 2: upstream images and release files, containerd 2 and the systemd cgroup driver
# (docs/guides/migrate-to-upstream-images.md).
#   kplay run migrate.yaml        after kube_defaults=2 was set in the inventory
- name: Check the migration
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  vars: &vars
    preflight_migrates: true
    cordon_owner: migrate.yaml
  tasks:
    - name: Check the inventory and the cluster
      include_role:
        name: migrate
        tasks_from: checks

- name: Migrate the hosts
  hosts: etcds:masters:nodes
  gather_subset: ['!all', network]
  vars: *vars
  rolling:
    gate:
      - name: Check that the control plane node is healthy
        include_role:
          name: masters
          tasks_from: healthy
        when: "'masters' in group_names"
      - name: Check that the node is healthy
        include_role:
          name: node
          tasks_from: healthy
        when: "'masters' in group_names or 'nodes' in group_names"
  roles:
    - migrate

# All at once: while the VRRP modes differ, two hosts have the VIP, and clients lose it when the host in their ARP cache releases it.
- name: Switch keepalived to unicast VRRP
  hosts: masters
  gather_facts: false
  tasks:
    - name: Reload keepalived with its peers
      include_role:
        name: loadbalancer
        tasks_from: peers
      when: not ansible_check_mode

# CoreDNS and the smoke test get their new images here.
- import_playbook: k8s.yaml
  when: not ansible_check_mode
