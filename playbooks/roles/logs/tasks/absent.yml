- name: refuse to remove logs from some hosts only
  assert:
    that: logs_hosts is subset(ansible_play_hosts_all)
    fail_msg: logs go from all nodes or from none, and this run leaves out {{ logs_hosts | difference(ansible_play_hosts_all) | join(', ') }}. Nothing was changed
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: find the API
  include_role:
    name: cluster
    tasks_from: api

- name: stop collectors, indexers, stores and brokers
  k8s_set:
    name: platform-logs
    state: absent
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
  any_errors_fatal: true

- name: delete their data
  file:
    path: "{{ logs_dir }}"
    state: absent

- name: know what the cluster is called
  include_role:
    name: pki
    tasks_from: cluster-name
  when: cluster_pki_name is not defined

- name: delete their certificates
  file:
    path: "{{ logs_pki }}{{ item | join('.') }}"
    state: absent
  loop: "{{ logs_identities | product(['crt', 'key']) }}"
  delegate_to: localhost
  become: false
  run_once: true
