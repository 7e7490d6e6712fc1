- name: Run the pre-deployment checks
  any_errors_fatal: true
  block:
    - name: Validate the deployment settings
      assert:
        that: deploy_problems == []
        fail_msg: "{{ deploy_problems | join('. ') }}. Nothing was changed"
        quiet: true
      vars:
        deploy_problems: >-
          {{ {
          'name': app,
          'namespace': app_namespace,
          'state': state,
          'has_version': version is defined,
          'weight': weight,
          'repository': app_resolved.repository,
          'strategy': app_resolved.strategy,
          'autoscale': app_resolved.autoscale,
          'volume': app_resolved.volume,
          'gate': app_resolved.gate,
          'host': app_resolved.host,
          'objects': {'source': app_manifest_sources[0], 'path': deploy_path, 'exists': deploy_path is exists}
          if app_manifest_sources else none,
          } | kplay.cluster.deployment_problems }}
      run_once: true

    - name: Find a healthy API server
      include_role:
        name: cluster
        tasks_from: api

    - name: Inspect the current deployment
      import_tasks: inspect.yml
      when: state == 'present'

- name: Pre-pull the image on the nodes
  include_tasks: pull.yml
  when: state == 'present' and app_resolved.prepull | bool and not ansible_check_mode

- name: Deploy or remove the application
  include_tasks:
    file: "{{ state }}.yml"
    apply:
      delegate_to: "{{ cluster_master }}"
  when: inventory_hostname == ansible_play_hosts[0]
