# Not before the API answers: kwok gives up where none does, and is started again later each time.
- name: run what plays them
  k8s:
    template: kwok.yaml.j2
    kubeconfig: "{{ testcluster_host_config }}"
    force_conflicts: true
    wait: true
    wait_sleep: 1
    wait_timeout: "{{ testcluster_timeout }}"
  delegate_to: "{{ testcluster_delegate }}"

- name: on the controller
  become: false
  block:
    - name: see which nodes there are
      k8s_info:
        kind: Node
        label_selectors: [kplay.dev/test-cluster]
        kubeconfig: "{{ testcluster_config }}"
      register: testcluster_nodes

    - name: take away those that are too many
      k8s:
        state: absent
        kind: Node
        name: "{{ item }}"
        kubeconfig: "{{ testcluster_config }}"
      loop: "{{ testcluster_nodes.resources | map(attribute='metadata.name') | difference(testcluster_names) }}"

    - name: add those that are missing
      k8s:
        template: nodes.yaml.j2
        kubeconfig: "{{ testcluster_config }}"
      when: testcluster_names | length > 0

    - name: wait until they are ready
      k8s_info:
        kind: Node
        label_selectors: [kplay.dev/test-cluster]
        kubeconfig: "{{ testcluster_config }}"
        wait: true
        wait_sleep: 1
        wait_condition: { type: Ready, status: 'True' }
      when: testcluster_names | length > 0
