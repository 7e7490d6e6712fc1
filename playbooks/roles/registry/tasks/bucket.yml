- name: "{{ 'Empty' if registry_bucket_action == 'empty' else 'List' }} the registry's S3 bucket"
  command:
    argv:
      - sh
      - -c
      - "{{ lookup('file', 'bucket.sh') }}"
      - bucket.sh
      - "{{ registry_bucket_action }}"
      - "{{ registry_store }}"
      - "{{ registry_s3.region | default('us-east-1') }}"
    stdin: user = {{ (registry_s3.access_key ~ ':' ~ registry_s3.secret_key) | to_json }}
  changed_when: registry_bucket_action == 'empty'
