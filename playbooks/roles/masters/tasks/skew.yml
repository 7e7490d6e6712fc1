# May the API servers go to kube_version?
- name: know what the API servers run
  include_role:
    name: cluster
    tasks_from: api-versions

- name: refuse a version that the API servers cannot go to
  include_role:
    name: versions
    tasks_from: step
  vars:
    versions_component: kube-apiserver
    versions_wanted: "{{ kube_version }}"
    versions_running: "{{ cluster_running.values() | list }}"
    versions_subject: "the API servers run {{ cluster_running.values() | unique | sort | join(', ') or 'nowhere yet' }} and cannot go to {{ kube_version }}"

- name: refuse to leave behind what must follow them
  include_tasks: check-compatibility.yml
  when: cluster_running.values() | difference([kube_version]) | length > 0
