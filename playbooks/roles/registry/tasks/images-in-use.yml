# Sets registry_running, the images that a restart would pull, and registry_used: those, their digests, and what a rollback needs.
- name: List the images that the host uses
  script: used.sh {{ registry_of_cluster | quote }}
  register: registry_host_uses
  changed_when: false
  check_mode: false

- name: Query the cluster, if there is one, for its images
  when: registry_has_cluster
  block:
    - name: Find a healthy API server
      include_role:
        name: cluster
        tasks_from: api

    - name: List the cluster's workloads and their revisions
      k8s_info:
        kubeconfig: "{{ item[0] }}"
        api_version: "{{ item[1] | dirname }}"
        kind: "{{ item[1] | basename }}"
      loop: "{{ registry_kubeconfigs | product(registry_workloads + registry_revisions) | list }}"
      delegate_to: "{{ cluster_master }}"
      run_once: true
      register: registry_objects
      # The environment of a pod may contain secrets.
      no_log: true

- name: Record the images in use
  set_fact:
    registry_running: >-
      {{ (registry_on_hosts | select('match', 'runs ') | map('split') | map('last') | list + registry_specs | to_json
      | regex_findall(registry_image_pattern)) | unique }}
    registry_used: >-
      {{ (registry_on_hosts | select('match', 'runs |keeps ') | map('split') | map('last') | list + registry_object_lists | to_json
      | regex_findall(registry_image_pattern)) | unique }}
  vars:
    registry_image_pattern: '"image(?:ID)?": "([^"\s]+)"'
    registry_object_lists: "{{ registry_objects.results if registry_has_cluster else [] }}"
    registry_specs: >-
      {{ registry_object_lists | selectattr('item.1', 'in', registry_workloads) | map(attribute='resources') | flatten
      | map(attribute='spec') | list }}
  run_once: true
