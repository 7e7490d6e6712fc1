# Rolling upgrade: only the version variables change. etcd first, then the masters, then the nodes; what runs the version already is left alone.
#   kplay run upgrade.yaml -e etcd_version=3.5.35 -e kube_version=1.34.4
#   kplay run upgrade.yaml --limit etcds|masters|nodes      that layer only, also where a host is of several
- name: make sure that an upgrade comes to its end
  hosts: masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: look for what it would trip over
      include_role:
        name: preflight
        tasks_from: upgrade
      when: ansible_limit | default('') != 'etcds'

    # The API servers' own turn comes only after etcd was upgraded.
    - name: Check that the API servers can be upgraded
      include_role:
        name: masters
        tasks_from: check-upgrade-plan
      when: "'masters' in group_names and ansible_limit | default('') not in ['etcds', 'nodes']"

- import_playbook: upgrade-etcd.yaml
  when: groups['etcds'] | default([]) | length > 0 and ansible_limit | default('') not in ['masters', 'nodes']

- import_playbook: upgrade-apiservers.yaml
  when: groups['masters'] | default([]) | length > 0 and ansible_limit | default('') not in ['etcds', 'nodes']

- import_playbook: upgrade-controllers.yaml
  when: groups['masters'] | default([]) | length > 0 and ansible_limit | default('') not in ['etcds', 'nodes']

- import_playbook: upgrade-nodes.yaml
  when: groups['masters'] | default([]) | length > 0 and ansible_limit | default('') != 'etcds'
