# Part of upgrade.yaml. Upgrades the kubelets and kube-proxy to kube_version: a canary, then batches (-e upgrade_batch=25%).
# Each node is drained first.
- name: Prepare the node upgrade
  hosts: masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the nodes and download the new version
      include_role:
        name: node
        tasks_from: prepare-upgrade

- name: Upgrade the nodes
  hosts: masters:nodes
  gather_facts: false
  vars:
    node_plan: "{{ hostvars.values() | selectattr('node_batches', 'defined') | map(attribute='node_batches') | first | default({}) }}"
  rolling:
    canary: "{{ node_plan.canary | default(1) }}"
    batch: "{{ node_plan.size | default(1) }}"
    partitions: "{{ node_plan.partitions | default([]) }}"
    # nodes_down is from before the first batch.
    unavailable: >-
      {{ hostvars.values() | selectattr('nodes_down', 'defined') | map(attribute='nodes_down') | flatten | unique
      | difference(hostvars.values() | selectattr('node_passed_gate', 'defined') | map(attribute='inventory_hostname') | list) }}
    gate:
      - name: Check that the node is healthy
        include_role:
          name: node
          tasks_from: healthy
      - name: Record that the node is available
        set_fact:
          node_passed_gate: true
    soak: "{{ node_plan.soak | default(10) }}"
    rollback:
      - name: Drain the node for the rollback
        include_role:
          name: cordon
          tasks_from: drain
      - name: Roll back the kubelet and kube-proxy
        include_role:
          name: node
          tasks_from: components
        vars:
          kube_release: "{{ node_version_before }}"
      - name: Check that the node is healthy after the rollback
        include_role:
          name: node
          tasks_from: healthy
      - name: Uncordon the node
        include_role:
          name: cordon
          tasks_from: uncordon
  tasks:
    - name: Drain and upgrade the node
      when: node_running_version not in ['', kube_version]
      block:
        - name: Drain the node
          include_role:
            name: cordon
            tasks_from: drain

        - name: Upgrade the kubelet and kube-proxy
          include_role:
            name: node
          vars:
            component_settle_seconds: 0

        - name: Verify the kubelet's version
          include_role:
            name: node
            tasks_from: verify-version
          when: not ansible_check_mode

        - name: Check that the node is healthy after the upgrade
          include_role:
            name: node
            tasks_from: healthy
          vars:
            node_keeps_canary: true
          when: not ansible_check_mode

        - name: Uncordon the node
          include_role:
            name: cordon
            tasks_from: uncordon
