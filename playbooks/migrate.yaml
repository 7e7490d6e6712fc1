# Moves a cluster from kube_defaults 1 to 2: upstream's images and release files, containerd 2, the systemd cgroup driver. See docs/guides/migrate-to-upstream-images.md.
#   kplay run migrate.yaml        after kube_defaults=2 was set in the inventory
- name: Check that the cluster can be migrated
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

- name: Migrate the hosts, one at a time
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

# All at once: with two VRRP modes, two hosts hold the VIP, and clients lose it when the one in their ARP cache lets go.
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
