- name: see what claims there are
  k8s_info:
    kind: PersistentVolumeClaim
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: storage_claims

- name: refuse while there are claims
  assert:
    that: storage_claimed == ''
    fail_msg: "there are claims on {{ storage_classes | join(' or ') }}: {{ storage_claimed }}. Delete them first"
    quiet: true
  vars:
    storage_claimed: >-
      {% for claim in storage_claims.resources if claim.spec.storageClassName | default('') in storage_classes -%}
      {{ '' if loop.first else ', ' }}{{ claim.metadata.namespace }}/{{ claim.metadata.name }}
      {%- endfor %}
  run_once: true
