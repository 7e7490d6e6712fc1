- name: refuse what cannot be
  assert:
    that: testcluster_refusal == ''
    fail_msg: "{{ testcluster_refusal }}. Nothing was changed"

- name: find the API
  include_role:
    name: cluster
    tasks_from: api
  when: testcluster_kubeconfig == ''

- name: see whose the namespace is
  k8s_info:
    kind: Namespace
    name: "{{ cluster }}"
    kubeconfig: "{{ testcluster_host_config }}"
  delegate_to: "{{ testcluster_delegate }}"
  register: testcluster_namespace

- name: refuse a namespace of somebody else's
  assert:
    that: testcluster_namespace.resources | rejectattr('metadata.labels', 'contains', 'kplay.dev/test-cluster') | length == 0
    fail_msg: "the namespace {{ cluster }} is there, and no test cluster has it: give another name. Nothing was changed"

- name: refuse a file of somebody else's
  assert:
    that: testcluster_config is not exists or lookup('file', testcluster_config).startswith(testcluster_kubeconfig_header)
    fail_msg: "{{ testcluster_config }} is there, and is not this cluster's: say where its kubeconfig may be, -e kubeconfig_to=FILE. Nothing was changed"

- name: refuse a version that it cannot go to
  include_role:
    name: versions
    tasks_from: step
  vars:
    versions_component: kube-apiserver
    versions_wanted: "{{ kube_version }}"
    versions_running: "{{ [testcluster_namespace.resources[0].metadata.labels['kplay.dev/test-cluster']] if testcluster_namespace.resources else [] }}"
    versions_subject: "{{ cluster }} runs {{ versions_running | join }}, and cannot go to {{ kube_version }}"
  when: state == 'present'

- name: "{{ 'run it' if state == 'present' else 'take it away' }}"
  include_tasks: "{{ state }}.yml"
