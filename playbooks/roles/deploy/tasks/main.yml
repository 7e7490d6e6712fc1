- name: look before anything is changed
  any_errors_fatal: true
  block:
    - name: refuse what cannot be deployed
      assert:
        that: deploy_refusal == ''
        fail_msg: "{{ deploy_refusal }}. Nothing was changed"
        quiet: true
      run_once: true

    - name: find the API
      include_role:
        name: cluster
        tasks_from: api

    - name: see what runs
      import_tasks: inspect.yml
      when: state == 'present'

- name: have the image on the nodes
  include_tasks: pull.yml
  when: state == 'present' and app_resolved.prepull | bool and not ansible_check_mode

- name: deploy it, or take it away
  include_tasks:
    file: "{{ state }}.yml"
    apply:
      delegate_to: "{{ cluster_master }}"
  when: inventory_hostname == ansible_play_hosts[0]
