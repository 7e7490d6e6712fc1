- name: Check that the cluster does not have flannel
  include_role:
    name: cluster
    tasks_from: check-network

- name: Record the pod CIDRs for the preflight checks
  copy:
    dest: /etc/kubernetes/cilium-pod-cidrs.json
    content: "{{ kube_pod_cidrs.split(',') | to_json }}\n"
    mode: '0644'

- name: Download Helm and Cilium's chart
  delegate_to: "{{ cluster_master }}"
  run_once: true
  block:
    - name: Download Helm
      import_role:
        name: artifacts
        tasks_from: helm

    - name: Download Cilium's chart
      import_role:
        name: artifacts
        tasks_from: file
      vars:
        artifacts_file: cilium-chart
        artifacts_version: "{{ kube_versions.cilium }}"

# In check mode a new Helm or chart has not been downloaded.
- name: Deploy Cilium
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: not (ansible_check_mode and (artifacts_helm is changed or artifacts_downloaded is changed))
  block:
    - name: Render Cilium's chart
      guard: none
      command:
        argv:
          - "{{ artifacts_helm.path }}/helm"
          - template
          - cilium
          - "{{ artifacts_downloaded.path }}/cilium-chart"
          - --namespace=kube-system
          - --kube-version={{ kube_release }}
          - --values=-
        stdin: "{{ cilium_own_values | combine(cilium_values, recursive=true) | to_json }}"
      register: cilium_rendered
      changed_when: false
      check_mode: false

    # A node that is down would keep the DaemonSet from becoming ready, so each host of the run waits for its own pod instead.
    - name: Apply Cilium's objects
      k8s_set:
        name: cilium
        definition: "{{ cilium_rendered.stdout | from_yaml_all | select | list | kplay.cluster.cilium_objects }}"
        wait: false

- name: Wait for Cilium
  delegate_to: "{{ cluster_master }}"
  when: not ansible_check_mode
  block:
    - name: Wait until Kubernetes has processed Cilium's DaemonSet
      k8s_info:
        api_version: apps/v1
        kind: DaemonSet
        name: cilium
        namespace: kube-system
      register: cilium_daemonset
      until: cilium_daemonset.resources[0].status.observedGeneration | default(0) == cilium_daemonset.resources[0].metadata.generation
      retries: 120
      delay: 1
      run_once: true

    # A rolling update replaces two agents at a time, so a node's turn may come late. The newest ControllerRevision does not identify
    # current pods: an upgrade of Kubernetes can add one without replacing any.
    - name: Wait until the current Cilium agent is ready on the node
      k8s_info:
        kind: Pod
        namespace: kube-system
        label_selectors:
          - k8s-app=cilium
          - pod-template-generation={{ cilium_daemonset.resources[0].metadata.annotations['deprecated.daemonset.template.generation'] }}
        field_selectors: ["spec.nodeName={{ node_name }}"]
      register: cilium_pods
      until: cilium_pods.resources | length > 0 and cilium_pods.resources | kplay.cluster.unready_daemonset_pods | length == 0
      retries: "{{ 150 + 15 * cilium_daemonset.resources[0].status.desiredNumberScheduled }}"
      delay: 2
