# API servers to kube_version, one by one, out of the load balancers and back. A part of upgrade.yaml.
- name: make sure that the masters can be upgraded
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: ask the API servers
      include_role:
        name: masters
        tasks_from: prepare-upgrade

- name: upgrade the API servers, one at a time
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
          tasks_from: apiserver
        vars:
          kube_release: "{{ masters_version_before }}"
  tasks:
    - name: upgrade the API server
      include_role:
        name: masters
        tasks_from: apiserver

    - name: make sure that it is what was asked for
      include_role:
        name: masters
        tasks_from: verify-version
      when: not ansible_check_mode
