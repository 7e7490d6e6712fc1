# For kplay only: tasks that kubernetes.core cannot do on this host.
- name: Fallback
  hosts: all
  gather_facts: false
  tasks:
    - {kubernetes.core.k8s: {src: two.yml, namespace: compared, kubeconfig: '{{ given | default(omit) }}'}, register: created}
    - {kubernetes.core.k8s_info: {kind: ConfigMap, name: first, namespace: compared}, register: found}
    - assert: {that: [created is changed, "found.resources[0].data.number == '1'"]}
    - {kubernetes.core.k8s: {src: two.yml, namespace: compared, state: absent}, native: true}
