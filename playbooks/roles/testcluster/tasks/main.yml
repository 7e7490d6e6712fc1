- name: Validate the test cluster settings
  assert:
    that: testcluster_problems == []
    fail_msg: "{{ testcluster_problems | join('. ') }}. Nothing was changed"
    quiet: true

- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api
  when: testcluster_kubeconfig == ''

- name: Read the test cluster's namespace
  k8s_info:
    kind: Namespace
    name: "{{ cluster }}"
    kubeconfig: "{{ testcluster_host_config }}"
  delegate_to: "{{ testcluster_delegate }}"
  register: testcluster_namespace

- name: Check that the namespace is unused or belongs to a test cluster
  assert:
    that: testcluster_namespace.resources | rejectattr('metadata.labels', 'contains', 'kplay.dev/test-cluster') | length == 0
    fail_msg: >-
      The namespace {{ cluster }} exists and does not belong to a test cluster. Choose another name with -e cluster=NAME. Nothing was
      changed

- name: Check that the kubeconfig path is unused or belongs to this test cluster
  assert:
    that: testcluster_config is not exists or lookup('file', testcluster_config).startswith(testcluster_kubeconfig_header)
    fail_msg: >-
      {{ testcluster_config }} exists and is not this test cluster's kubeconfig. Choose another path with -e kubeconfig_to=FILE. Nothing
      was changed

- name: Check that the test cluster can change to kube_version
  include_role:
    name: versions
    tasks_from: check-upgrade
  vars:
    versions_component: kube-apiserver
    versions_wanted: "{{ kube_version }}"
    versions_running: >-
      {{ [testcluster_namespace.resources[0].metadata.labels['kplay.dev/test-cluster']] if testcluster_namespace.resources else [] }}
    versions_subject: "{{ cluster }} runs {{ versions_running | join }} and cannot change to {{ kube_version }}"
  when: state == 'present'

- name: "{{ 'Create' if state == 'present' else 'Remove' }} the test cluster"
  include_tasks: "{{ state }}.yml"
