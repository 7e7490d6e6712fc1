# Part of renew.yaml. Distributes the certificates, then restarts, one host at a time, the components that cannot reload them.
- name: Distribute the certificates
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  roles:
    - pki

- name: Restart the affected components
  hosts: etcds:masters:nodes
  gather_facts: false
  max_fail_percentage: 0
  tasks:
    - name: Find the components that have stale certificates
      include_role:
        name: component
        tasks_from: find-stale-processes

    - name: Restart etcd under its guard
      guard: etcd_quorum
      when: "'etcd' in component_stale_processes.stdout_lines"
      block:
        - name: Restart etcd to load its certificates
          include_role:
            name: component
            tasks_from: restart-process
          vars:
            component_process: etcd

    - name: Restart the API server under its guard
      guard: apiserver
      when: "'kube-apiserver' in component_stale_processes.stdout_lines"
      block:
        - name: Restart the API server to load its certificates
          include_role:
            name: component
            tasks_from: restart-process
          vars:
            component_process: kube-apiserver

    - name: Restart the components that need no guard
      guard: none
      block:
        - name: Reload HAProxy to load its certificates
          include_role:
            name: component
            tasks_from: reload
          when: "'haproxy' in component_stale_processes.stdout_lines"

        - name: Restart the other components to load their certificates
          include_role:
            name: component
            tasks_from: restart-process
          loop: "{{ component_stale_processes.stdout_lines | difference(['etcd', 'haproxy', 'kube-apiserver']) }}"
          loop_control:
            loop_var: component_process
