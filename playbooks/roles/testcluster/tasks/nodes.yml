# Only after the API responds: otherwise kwok exits and is restarted with a growing back-off.
- name: Run kwok to simulate the nodes
  k8s:
    template: kwok.yaml.j2
    kubeconfig: "{{ testcluster_host_config }}"
    force_conflicts: true
    wait: true
    wait_sleep: 1
    wait_timeout: "{{ testcluster_timeout }}"
  delegate_to: "{{ testcluster_delegate }}"

- name: Reconcile the simulated Nodes from the controller
  become: false
  block:
    - name: List the simulated Nodes
      k8s_info:
        kind: Node
        label_selectors: [kplay.dev/test-cluster]
        kubeconfig: "{{ testcluster_config }}"
      register: testcluster_nodes

    - name: Delete the surplus simulated Nodes
      k8s:
        state: absent
        kind: Node
        name: "{{ item }}"
        kubeconfig: "{{ testcluster_config }}"
      loop: "{{ testcluster_nodes.resources | map(attribute='metadata.name') | difference(testcluster_names) }}"

    - name: Create the missing simulated Nodes
      k8s:
        template: nodes.yaml.j2
        kubeconfig: "{{ testcluster_config }}"
      when: testcluster_names | length > 0

    - name: Wait until the simulated Nodes are Ready
      k8s_info:
        kind: Node
        label_selectors: [kplay.dev/test-cluster]
        kubeconfig: "{{ testcluster_config }}"
        wait: true
        wait_sleep: 1
        wait_condition: { type: Ready, status: 'True' }
      when: testcluster_names | length > 0
