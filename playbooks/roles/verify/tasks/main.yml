- name: Find an API server that is ready
  include_role:
    name: cluster
    tasks_from: api

- name: Verify the cluster from a control plane node
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: not ansible_check_mode
  guard: none
  block:
    - name: Remove what an interrupted verification left
      import_tasks: clean-up.yml
      vars:
        verify_waits: true

    - name: Start the test pods
      import_tasks: start.yml

    - name: Run the checks
      import_tasks: checks.yml

    - name: Report the checks that failed
      assert:
        that: verify_failed | length == 0
        fail_msg: "These checks failed: {{ verify_failed | join(', ') }}. Their output is above, and docs/guides/verify.md lists the usual causes."
        success_msg: >-
          {{ verify_checks | length - verify_skipped | length }} checks passed on
          {{ verify_pods | map(attribute='spec.nodeName') | unique | sort | join(', ') }}.
          Skipped: {{ verify_skipped | join(', ') or 'none' }}.
  always:
    - name: Remove the test pods
      import_tasks: clean-up.yml
      vars:
        verify_waits: false
