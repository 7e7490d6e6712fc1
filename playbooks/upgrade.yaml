# Rolling upgrade to the inventory's versions: etcd, then the control plane, then the nodes. Components that already
# run the target version are skipped.
#   kplay run upgrade.yaml -e etcd_version=3.5.35 -e kube_version=1.34.4
#   kplay run upgrade.yaml --limit etcds|masters|nodes      only that layer, even on hosts that are in several groups
- name: Run the upgrade preflight checks
  hosts: masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the hosts, certificates, removed APIs and webhooks
      include_role:
        name: preflight
        tasks_from: upgrade
      when: ansible_limit | default('') != 'etcds'

    # Check now: the API server upgrade starts only after etcd has been upgraded.
    - name: Check that the API servers can be upgraded
      include_role:
        name: masters
        tasks_from: check-upgrade-plan
      when: "'masters' in group_names and ansible_limit | default('') not in ['etcds', 'nodes']"

# upgrade-etcd.yaml checks again, because the downloads take time.
- name: Download the new etcd
  hosts: etcds
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check and download etcd ahead of the other layers
      when: ansible_limit | default('') not in ['etcds', 'masters', 'nodes']
      block:
        - name: Check that etcd can be upgraded
          include_role:
            name: etcd
            tasks_from: prepare-upgrade

        - name: Download etcd
          include_role:
            name: etcd
            tasks_from: download-upgrade

# A download that fails then stops the run before anything has restarted. Each layer also downloads what it still lacks.
- name: Download the new Kubernetes
  hosts: masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Download Kubernetes for all layers
      when: ansible_limit | default('') not in ['etcds', 'nodes'] and groups['masters'] | default([]) | intersect(ansible_play_hosts) | length > 0
      block:
        - name: Download the control plane
          include_role:
            name: masters
            tasks_from: download-upgrade
          when: "'masters' in group_names"

        - name: Download the node components
          include_role:
            name: node
            tasks_from: download-upgrade
          when: kube_defaults | default(1) | int >= 2

- import_playbook: upgrade-etcd.yaml
  when: groups['etcds'] | default([]) | length > 0 and ansible_limit | default('') not in ['masters', 'nodes']

- import_playbook: upgrade-apiservers.yaml
  when: groups['masters'] | default([]) | length > 0 and ansible_limit | default('') not in ['etcds', 'nodes']

- import_playbook: upgrade-controllers.yaml
  when: groups['masters'] | default([]) | length > 0 and ansible_limit | default('') not in ['etcds', 'nodes']

- import_playbook: upgrade-nodes.yaml
  when: groups['masters'] | default([]) | length > 0 and ansible_limit | default('') != 'etcds'
