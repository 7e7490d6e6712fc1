# Sets node_batches, from which the rolling play reads its settings: a play cannot read inventory variables or role defaults.
- name: Plan batches of upgrade_batch nodes
  run_once: true
  set_fact:
    node_batches: { canary: 1, size: "{{ upgrade_batch | default(1) }}", soak: "{{ upgrade_soak | default(10) }}" }

# Only a hardened cluster has a disruption budget for CoreDNS, which runs on both kinds of nodes.
- name: Pair each control plane node with a worker
  run_once: true
  set_fact:
    node_batches: >-
      {{ node_batches | combine({'canary': 2, 'size': 2,
      'partitions': node_names_by_host | kplay.cluster.drain_pairs(groups['masters'], node_objects.resources)}) }}
  when: upgrade_batch is not defined and kube_is_hardened and nodes_down | length == 0

- name: Find the nodes that can be drained together
  when: upgrade_batch | default(1) | string != '1'
  run_once: true
  check_mode: false
  block:
    - name: List the disruption budgets
      k8s_info:
        api_version: policy/v1
        kind: PodDisruptionBudget
      register: node_budgets
      delegate_to: "{{ cluster_master }}"

    - name: List the pods that the budgets may protect
      k8s_info:
        kind: Pod
        namespace: "{{ item }}"
      loop: "{{ node_budgets.resources | map(attribute='metadata.namespace') | unique }}"
      register: node_protected
      delegate_to: "{{ cluster_master }}"

    - name: Partition the nodes by zone and disruption budget
      set_fact:
        node_batches: >-
          {{ node_batches | combine({'partitions': node_names_by_host | kplay.cluster.drain_partitions(groups['masters'], node_objects.resources,
          node_protected.results | map(attribute='resources') | flatten, node_budgets.resources)}) }}
