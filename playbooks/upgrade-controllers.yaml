# Controller managers and schedulers to kube_version; never newer than any API server. A part of upgrade.yaml.
- name: make sure that the masters can be upgraded
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: ask the API servers
      include_role:
        name: masters
        tasks_from: prepare-upgrade

    # In a check the API servers, whose turn came before, are still what they were.
    - name: refuse controllers that are too new or too old for an API server
      include_role:
        name: versions
        tasks_from: beside
      vars:
        versions_component: kube-controller-manager
        versions_wanted: ["{{ kube_version }}"]
        versions_other: kube-apiserver
        versions_running: "{{ cluster_running.values() | list }}"
        versions_subject: >-
          controller managers and schedulers cannot go to {{ kube_version }} while the API servers run
          {{ cluster_running.values() | unique | sort | join(', ') }}
      when: not ansible_check_mode

- name: upgrade controller managers and schedulers, one at a time
  hosts: masters
  gather_facts: false
  rolling:
    gate:
      - name: the master is healthy
        include_role:
          name: masters
          tasks_from: healthy
    rollback:
      - name: go back to what ran before
        include_role:
          name: masters
          tasks_from: controllers
        vars:
          kube_release: "{{ masters_version_before }}"
  tasks:
    - name: upgrade the controller manager and the scheduler
      include_role:
        name: masters
        tasks_from: controllers
