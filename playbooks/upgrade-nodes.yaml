# Kubelets and kube-proxies to kube_version: a canary first, then batch by batch (-e upgrade_batch=25%), each node drained. A part of upgrade.yaml.
- name: make sure that the nodes can be upgraded
  hosts: masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: ask the API
      include_role:
        name: node
        tasks_from: prepare-upgrade

- name: upgrade the nodes
  hosts: masters:nodes
  gather_facts: false
  rolling:
    canary: 1
    batch: "{{ upgrade_batch | default(1) }}"
    unavailable: "{{ hostvars.values() | selectattr('nodes_down', 'defined') | map(attribute='nodes_down') | flatten | unique }}"
    gate:
      - name: the node is healthy
        include_role:
          name: node
          tasks_from: healthy
    soak: "{{ upgrade_soak | default(10) }}"
    rollback:
      - name: drain it again
        include_role:
          name: cordon
          tasks_from: drain
      - name: go back to what ran before
        include_role:
          name: node
          tasks_from: components
        vars:
          kube_release: "{{ node_version_before }}"
      - name: see whether it is healthy
        include_role:
          name: node
          tasks_from: healthy
      - name: give it back
        include_role:
          name: cordon
          tasks_from: uncordon
  tasks:
    - name: upgrade a node
      when: node_running_version not in ['', kube_version]
      block:
        - name: drain it
          include_role:
            name: cordon
            tasks_from: drain

        - name: upgrade it
          include_role:
            name: node

        - name: make sure that it is what was asked for
          include_role:
            name: node
            tasks_from: verify-version
          when: not ansible_check_mode

        - name: make sure that it is healthy
          include_role:
            name: node
            tasks_from: healthy
          when: not ansible_check_mode

        - name: give it back
          include_role:
            name: cordon
            tasks_from: uncordon
