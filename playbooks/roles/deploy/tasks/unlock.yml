- name: Release the deployment lock
  k8s:
    state: absent
    kind: ConfigMap
    name: "{{ app }}.kplay-turn"
    namespace: "{{ app_namespace }}"
  changed_when: false
