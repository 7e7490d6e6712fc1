# Certificates on all hosts as the controller has them, and whoever reads them only at its start is started anew, one at a time. A part of renew.yaml.
- name: give the hosts their certificates
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  roles:
    - pki

- name: start anew who reads them only at its start
  hosts: etcds:masters:nodes
  gather_facts: false
  max_fail_percentage: 0
  tasks:
    - name: see who that is
      include_role:
        name: component
        tasks_from: find-stale-processes

    - name: members of etcd
      guard: etcd_quorum
      when: "'etcd' in component_stale_processes.stdout_lines"
      block:
        - name: start it anew
          include_role:
            name: component
            tasks_from: restart-process
          vars:
            component_process: etcd

    - name: API servers
      guard: apiserver
      when: "'kube-apiserver' in component_stale_processes.stdout_lines"
      block:
        - name: start it anew
          include_role:
            name: component
            tasks_from: restart-process
          vars:
            component_process: kube-apiserver

    - name: those that nobody misses for a moment
      guard: none
      block:
        - name: have what balances read them
          include_role:
            name: component
            tasks_from: reload
          when: "'haproxy' in component_stale_processes.stdout_lines"

        - name: start it anew
          include_role:
            name: component
            tasks_from: restart-process
          loop: "{{ component_stale_processes.stdout_lines | difference(['etcd', 'haproxy', 'kube-apiserver']) }}"
          loop_control:
            loop_var: component_process
