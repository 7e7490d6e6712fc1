- name: Wait until the Node is Ready
  k8s_info:
    kind: Node
    name: "{{ node_name }}"
    wait: true
    wait_sleep: 1
    wait_timeout: 120
    wait_condition: { type: Ready, status: 'True' }
  register: node_ready
  delegate_to: "{{ cluster_master }}"

- name: Wait until kube-proxy is healthy
  uri:
    url: "{{ kube_proxy_health_url }}"
    use_proxy: false
  register: node_proxy_health
  until: node_proxy_health is succeeded
  retries: 60
  delay: 1
  when: "'proxy' in kube_layers"

# After a reboot, they wait for the pod network, and Cilium can take more than a minute to start.
- name: Wait until the node's DaemonSet pods are ready
  k8s_info:
    kind: Pod
    field_selectors: ["spec.nodeName={{ node_name }}", status.phase!=Succeeded, status.phase!=Failed]
  register: node_pods
  until: node_pods.resources | kplay.cluster.unready_daemonset_pods | length == 0
  retries: 300
  delay: 1
  delegate_to: "{{ cluster_master }}"

# The canary is bound to this node, even if it is cordoned, to test that the kubelet can start a pod.
- name: Test the node with a canary pod
  block:
    - name: Start a canary pod on the node
      k8s:
        template: canary.yaml.j2
        wait: true
        wait_sleep: 1
        wait_timeout: 120
      delegate_to: "{{ cluster_master }}"
      register: node_canary
      changed_when: false

    # Pods also start on a node that the pod network does not reach.
    - name: Reach the canary pod from another node
      uri:
        url: http://{{ node_canary.result.status.podIP }}:8080/
        use_proxy: false
        timeout: 2
      register: node_reached
      until: node_reached is succeeded
      retries: 30
      delay: 1
      delegate_to: "{{ node_others | first | default(inventory_hostname) }}"
      vars:
        node_others: "{{ ([cluster_master] + groups['masters'] + groups['nodes'] | default([])) | difference(nodes_down | default([]) + [inventory_hostname]) }}"
  always:
    - name: Delete the canary pod
      k8s:
        kind: Pod
        name: kplay-canary-{{ node_name }}
        namespace: kube-system
        state: absent
        # The object is then gone at once, and the next check need not wait for the kubelet to confirm it.
        delete_options: { gracePeriodSeconds: 0 }
      delegate_to: "{{ cluster_master }}"
      changed_when: false
      # The gate that follows a passed check tests the same pod again, and deletes it.
      when: not (node_keeps_canary | default(false) and node_reached is defined and node_reached is succeeded)
