# registry_running: images that something would ask for if it were started anew. registry_used: these, their digests, and what a rollback needs.
- name: see which images the host uses
  script: used.sh {{ registry | quote }}
  register: registry_host_uses
  changed_when: false
  check_mode: false

- name: ask the cluster, where there is one
  when: registry_has_cluster
  block:
    - name: find an API server
      include_role:
        name: cluster
        tasks_from: api

    - name: see which images the cluster uses
      k8s_info:
        kubeconfig: "{{ item[0] }}"
        api_version: "{{ item[1] | dirname }}"
        kind: "{{ item[1] | basename }}"
      loop: "{{ registry_kubeconfigs | product(registry_workloads + registry_revisions) | list }}"
      delegate_to: "{{ cluster_master }}"
      run_once: true
      register: registry_objects
      # Pods have secrets in their environments.
      no_log: true

- name: know them
  set_fact:
    registry_running: "{{ (registry_on_hosts | select('match', 'runs ') | map('split') | map('last') | list + registry_specs | to_json | regex_findall(registry_image_pattern)) | unique }}"
    registry_used: "{{ (registry_on_hosts | select('match', 'runs |keeps ') | map('split') | map('last') | list + registry_object_lists | to_json | regex_findall(registry_image_pattern)) | unique }}"
  vars:
    registry_image_pattern: '"image(?:ID)?": "([^"\s]+)"'
    registry_object_lists: "{{ registry_objects.results if registry_has_cluster else [] }}"
    registry_specs: "{{ registry_object_lists | selectattr('item.1', 'in', registry_workloads) | map(attribute='resources') | flatten | map(attribute='spec') | list }}"
  run_once: true
