# Checks that the API servers can change to kube_version.
- name: Get the versions of the API servers
  include_role:
    name: cluster
    tasks_from: api-versions

- name: Check kube_version against the upgrade policy
  include_role:
    name: versions
    tasks_from: check-upgrade
  vars:
    versions_component: kube-apiserver
    versions_wanted: "{{ kube_version }}"
    versions_running: "{{ cluster_running.values() | list }}"
    versions_subject: >-
      {{ 'the API servers run ' ~ cluster_running.values() | unique | sort | join(', ') ~ ' and cannot change to' if cluster_running
      else 'a new cluster cannot run Kubernetes' }} {{ kube_version }}

- name: Check that the kubelets and etcd are compatible with kube_version
  include_tasks: check-compatibility.yml
  when: cluster_running.values() | difference([kube_version]) | length > 0
