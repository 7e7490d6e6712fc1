- name: end the turn
  k8s:
    state: absent
    kind: ConfigMap
    name: "{{ app }}.kplay-turn"
    namespace: "{{ app_namespace }}"
  changed_when: false
