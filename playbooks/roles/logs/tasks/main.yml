- name: look before anything is changed
  import_tasks: validate.yml

- name: find the API
  include_role:
    name: cluster
    tasks_from: api

- name: see that the cluster can take it
  import_tasks: check-capacity.yml

- name: have an authority
  include_role:
    name: platform
    tasks_from: ca

- name: certificates of those who write and read logs
  certificate:
    path: "{{ logs_pki }}{{ item }}.crt"
    key_path: "{{ logs_pki }}{{ item }}.key"
    common_name: logs-{{ item }}
    subject_alt_names: "{{ logs_sans[item] | default([]) }}"
    usages: "{{ ['clientAuth', 'serverAuth'] if item in logs_sans else ['clientAuth'] }}"
    ca_cert: "{{ platform_ca }}.crt"
    ca_key: "{{ platform_ca }}.key"
  loop: "{{ logs_identities }}"
  delegate_to: localhost
  become: false
  run_once: true
  when: (platform_ca ~ '.crt') is file

# On a host, the pods' uid may be somebody's own.
- name: make a folder for logs that only root enters
  file:
    path: "{{ logs_dir }}"
    state: directory
    mode: '0700'

- name: run brokers, stores, indexers and collectors
  k8s_set:
    name: platform-logs
    namespace: "{{ logs_namespace }}"
    template: logs.yaml.j2
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
