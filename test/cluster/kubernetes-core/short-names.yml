# Short names are kplay's own modules.
- name: Short names
  hosts: all
  gather_facts: false
  environment: {KUBECONFIG: '{{ kubeconfig }}'}
  vars: {map: {kind: ConfigMap, name: short, namespace: compared}}
  tasks:
    - name: create, keep and change
      k8s: {kind: ConfigMap, name: short, namespace: compared, definition: {data: {a: '{{ item }}'}}}
      loop: [one, one, two]
    - {name: read, k8s_info: '{{ map }}', register: found}
    - debug: {msg: "{{ found.resources | map(attribute='data') }} {{ found.api_found }}"}
    - {name: delete twice, k8s: {kind: ConfigMap, name: short, namespace: compared, state: absent}, loop: [1, 2]}
