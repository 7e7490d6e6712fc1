- name: Run the pre-deployment checks
  any_errors_fatal: true
  block:
    - name: Validate the deployment settings
      assert:
        that: deploy_refusal == ''
        fail_msg: "{{ deploy_refusal }}. Nothing was changed"
        quiet: true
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
