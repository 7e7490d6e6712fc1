# Part of upgrade.yaml. Upgrades the API servers to kube_version, one at a time, each taken out of the load balancers meanwhile.
- name: Prepare the API server upgrade
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the API servers and pull their new images
      include_role:
        name: masters
        tasks_from: prepare-upgrade

- name: Upgrade the API servers
  hosts: masters
  gather_facts: false
  rolling:
    gate:
      - name: Check that the control plane node is healthy
        include_role:
          name: masters
          tasks_from: healthy
    rollback:
      - name: Roll back the API server
        include_role:
          name: masters
          tasks_from: apiserver
        vars:
          kube_release: "{{ masters_version_before }}"
  tasks:
    - name: Upgrade the API server
      include_role:
        name: masters
        tasks_from: apiserver

    - name: Verify the API server's version
      include_role:
        name: masters
        tasks_from: verify-version
      when: not ansible_check_mode
