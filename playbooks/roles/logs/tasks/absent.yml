- name: Check that the run includes all nodes
  assert:
    that: logs_hosts is subset(ansible_play_hosts_all)
    fail_msg: >-
      Logging must be removed from all nodes at once, but this run leaves out
      {{ logs_hosts | difference(ansible_play_hosts_all) | join(', ') }}. Run again without --limit. Nothing was changed
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

- name: Remove the log collectors, indexers, OpenSearch and Kafka
  k8s_set:
    name: platform-logs
    state: absent
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
  any_errors_fatal: true

- name: Delete the log data
  file:
    path: "{{ logs_dir }}"
    state: absent

- name: Determine the cluster name
  include_role:
    name: pki
    tasks_from: cluster-name
  when: cluster_pki_name is not defined

- name: Delete the logging certificates
  file:
    path: "{{ logs_pki }}{{ item | join('.') }}"
    state: absent
  loop: "{{ logs_identities | product(['crt', 'key']) }}"
  delegate_to: localhost
  become: false
  run_once: true
