# Checks that the API servers can change to kube_version once etcd runs etcd_version. Changes nothing.
- name: Check the version skew of the API servers and kubelets
  import_tasks: skew.yml
  vars:
    masters_etcd_is_upgraded_first: true

- name: Check that the new API servers work with the new etcd
  include_role:
    name: versions
    tasks_from: check-skew
  vars:
    versions_component: kube-apiserver
    versions_wanted: ["{{ kube_version }}"]
    versions_other: etcd
    versions_running: ["{{ masters_planned_etcd }}"]
    versions_subject: "kube_version {{ kube_version }} is not compatible with etcd_version {{ masters_planned_etcd }}"
    masters_planned_etcd: "{{ groups['etcds'] | default([]) | map('extract', hostvars, 'etcd_version') | select('defined') | first | default('') }}"
  when: masters_planned_etcd != ''

- name: Lock the artifacts of the new version
  include_role:
    name: artifacts
    tasks_from: lock
  when: kube_upstream
