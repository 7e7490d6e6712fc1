- name: Validate the logging settings
  import_tasks: validate.yml

- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

- name: Check that the cluster can run the logging stack
  import_tasks: check-capacity.yml

- name: Set up the platform CA
  include_role:
    name: platform
    tasks_from: ca

- name: Issue the logging certificates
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

# The pods' UID may belong to a real user on the host.
- name: Create the log data directory, accessible only to root
  file:
    path: "{{ logs_dir }}"
    state: directory
    mode: '0700'

- name: Hand over from the collectors of kube_defaults 1
  import_tasks: drain-spools.yml
  delegate_to: "{{ cluster_master }}"
  run_once: true
  any_errors_fatal: true
  when: kube_upstream

- name: Apply Kafka, OpenSearch, the indexers and the collectors
  k8s_set:
    name: platform-logs
    namespace: "{{ logs_namespace }}"
    template: logs.yaml.j2
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
