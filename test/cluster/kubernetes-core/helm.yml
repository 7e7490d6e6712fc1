# A local chart is installed, upgraded and removed.
- name: Helm
  hosts: all
  gather_facts: false
  environment: {PATH: '{{ tools }}/bin:/usr/bin:/bin'}
  module_defaults:
    group/kubernetes.core.helm: {kubeconfig: '{{ kubeconfig }}', name: greeter, namespace: compared}
    kubernetes.core.helm: {chart_ref: '{{ scratch }}/chart'}
  tasks:
    - {name: copy the chart, copy: {src: chart, dest: '{{ scratch }}/'}, changed_when: false, no_log: true}
    - {name: install in check mode, kubernetes.core.helm: {}, check_mode: true}
    - {name: install twice, kubernetes.core.helm: {wait: true}, loop: [1, 2]}
    - {name: upgrade twice, kubernetes.core.helm: {values: {greeting: hi, count: 2}}, loop: [1, 2]}
    - {name: read the release, kubernetes.core.helm_info: {}}
    - {name: read its object, kubernetes.core.k8s_info: {kubeconfig: '{{ kubeconfig }}', kind: ConfigMap, name: greeter, namespace: compared}}
    - {name: a missing chart, kubernetes.core.helm: {name: other, chart_ref: /no/chart}, ignore_errors: true}
    - {name: remove twice, kubernetes.core.helm: {state: absent}, loop: [1, 2]}
