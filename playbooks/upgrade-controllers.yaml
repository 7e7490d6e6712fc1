# Part of upgrade.yaml. Upgrades the controller managers and schedulers to kube_version. They must never be newer than any API server.
- name: Prepare controller managers and schedulers
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the API servers and pull the new images
      include_role:
        name: masters
        tasks_from: prepare-upgrade

    # In check mode the API servers have not been upgraded.
    - name: Check the version skew between the controllers and the API servers
      include_role:
        name: versions
        tasks_from: check-skew
      vars:
        versions_component: kube-controller-manager
        versions_wanted: ["{{ kube_version }}"]
        versions_other: kube-apiserver
        versions_running: "{{ cluster_running.values() | list }}"
        versions_subject: >-
          controller managers and schedulers cannot change to {{ kube_version }} while the API servers run
          {{ cluster_running.values() | unique | sort | join(', ') }}
      when: not ansible_check_mode

# They are leader-elected, so the healthy canary can take over while the others restart.
- name: Upgrade controller managers and schedulers
  hosts: masters
  gather_facts: false
  rolling:
    canary: 1
    batch: 100%
    gate:
      - name: Check that the control plane node is healthy
        include_role:
          name: masters
          tasks_from: healthy
    rollback:
      - name: Roll back the controller manager and the scheduler
        include_role:
          name: masters
          tasks_from: controllers
        vars:
          kube_release: "{{ masters_version_before }}"
  tasks:
    - name: Upgrade the controller manager and the scheduler
      include_role:
        name: masters
        tasks_from: controllers
      vars:
        component_settle_seconds: 0
