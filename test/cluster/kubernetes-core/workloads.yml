# Waits, k8s_exec and k8s_drain. It leaves the cluster as it found it.
- name: Workloads
  hosts: all
  gather_facts: false
  vars:
    spec: {terminationGracePeriodSeconds: 0, automountServiceAccountToken: false, containers: [{name: main, image: '{{ image }}', args: [pause]}]}
    # These differ from run to run.
    hidden: [metadata.managedFields, status]
  module_defaults:
    group/kubernetes.core.k8s: {kubeconfig: '{{ kubeconfig }}'}
    kubernetes.core.k8s: {namespace: compared, wait: true, wait_sleep: 1, hidden_fields: '{{ hidden }}'}
  tasks:
    - name: wait for a Deployment
      kubernetes.core.k8s:
        api_version: apps/v1
        kind: Deployment
        name: web
        definition: {spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: '{{ spec }}'}}}
      loop: [1, 2]
    - name: wait for a condition that is never met
      kubernetes.core.k8s: {api_version: apps/v1, kind: Deployment, name: web, wait_condition: {type: Never}, wait_timeout: 1}
      register: waited
      ignore_errors: true
    - debug: {var: waited.msg}
    - {name: delete the Deployment, kubernetes.core.k8s: {api_version: apps/v1, kind: Deployment, name: web, state: absent}}
    - name: create a Pod
      kubernetes.core.k8s: {kind: Pod, name: bare, wait: false, definition: {metadata: {labels: {app: bare}}, spec: '{{ spec }}'}}
    - name: wait with k8s_info
      kubernetes.core.k8s_info: {kind: Pod, name: bare, namespace: compared, wait: true, wait_sleep: 1, hidden_fields: '{{ hidden }}'}
    - name: exec
      kubernetes.core.k8s_exec: {namespace: compared, pod: '{{ item.pod }}', command: '{{ item.command }}'}
      loop:
        - {pod: bare, command: sh -c 'echo one; echo two >&2'}
        - {pod: bare, command: sh -c 'exit 3'}
        - {pod: missing, command: sh}
      ignore_errors: true
    - {name: cordon twice, kubernetes.core.k8s_drain: {name: h1, state: cordon}, loop: [1, 2]}
    - {name: drain a Pod without a controller, kubernetes.core.k8s_drain: {name: h1, pod_selectors: [app=bare]}, register: drained, ignore_errors: true}
    - debug: {var: drained.msg}
    - name: drain by force
      kubernetes.core.k8s_drain: {name: h1, pod_selectors: [app=bare], delete_options: {force: true, wait_timeout: 60, wait_sleep: 1}}
    - {name: uncordon twice, kubernetes.core.k8s_drain: {name: h1, state: uncordon}, loop: [1, 2]}
    - {name: drain an unknown node, kubernetes.core.k8s_drain: {name: missing}, ignore_errors: true}
    - {name: the Pod is gone, kubernetes.core.k8s_info: {kind: Pod, name: bare, namespace: compared}}
