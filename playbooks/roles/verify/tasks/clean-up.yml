- name: Delete the test webhook and namespace
  k8s:
    state: absent
    definition:
      - { apiVersion: v1, kind: Namespace, metadata: { name: "{{ verify_namespace }}" } }
      - { apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: { name: "{{ verify_namespace }}" } }
    wait: "{{ verify_waits }}"
    wait_sleep: 1
  changed_when: false
