- name: Find the nodes that can be drained together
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
        node_partitions: >-
          {{ node_names_by_host | kplay.cluster.drain_partitions(groups['masters'], node_objects.resources,
          node_protected.results | map(attribute='resources') | flatten, node_budgets.resources) }}
