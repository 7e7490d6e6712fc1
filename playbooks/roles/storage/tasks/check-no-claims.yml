- name: List the PersistentVolumeClaims
  k8s_info:
    kind: PersistentVolumeClaim
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: storage_claims

- name: Check that no PersistentVolumeClaim uses the StorageClasses
  assert:
    that: storage_claimed == ''
    fail_msg: "PersistentVolumeClaims still use {{ storage_classes | join(' or ') }}: {{ storage_claimed }}. Delete them first"
    quiet: true
  vars:
    storage_claimed: >-
      {% for claim in storage_claims.resources if claim.spec.storageClassName | default('') in storage_classes -%}
      {{ '' if loop.first else ', ' }}{{ claim.metadata.namespace }}/{{ claim.metadata.name }}
      {%- endfor %}
  run_once: true
