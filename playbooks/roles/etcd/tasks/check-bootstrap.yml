# The preconditions of a bootstrap. Changes nothing, and a failure on one host stops all hosts.
- name: Check that etcd has an odd number of members
  assert:
    that: etcd_members | length is odd
    fail_msg: >-
      Cannot bootstrap etcd with {{ etcd_members | length }} members: they tolerate no more failures than {{ etcd_members | length - 1 }}.
      Use an odd number of hosts in [etcds].
  run_once: true

- name: Check that the etcd members have distinct addresses
  assert:
    that: etcd_peer_addresses.split() | unique | length == etcd_members | length
    fail_msg: >-
      Each etcd member needs an address of its own, but the hosts in [etcds] have {{ etcd_peer_addresses | trim }}. Correct their
      node_address or ansible_host.
  run_once: true

- name: Check that the run includes every etcd member
  assert:
    that: etcd_members | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      Bootstrapping etcd needs all members at once, but this run leaves out {{ etcd_members | difference(ansible_play_hosts) | join(', ')
      }}. Run without --limit, and fix any host that has failed.
  run_once: true

- name: Note the controller's time
  set_fact:
    etcd_controller_time: "{{ now().timestamp() | int }}"

- name: Read the host's clock
  guard: none
  command: date +%s
  register: etcd_clock
  changed_when: false
  check_mode: false

# Leases expire by the leader's clock, and certificates by each host's. The host read its clock between two readings of the controller's,
# so a slow host is not mistaken for clock skew.
- name: Check the host's clock skew
  assert:
    that: "[etcd_ahead | int, etcd_behind | int] | max <= etcd_max_clock_skew | int"
    fail_msg: >-
      The clock of {{ inventory_hostname }} is {{ etcd_ahead ~ ' s ahead of' if etcd_ahead | int > 0 else etcd_behind ~ ' s behind' }} the
      controller's. Synchronize it with NTP (chrony or systemd-timesyncd).
  any_errors_fatal: true
  vars:
    etcd_ahead: "{{ etcd_clock.stdout | int - now().timestamp() | int }}"
    etcd_behind: "{{ etcd_controller_time | int - etcd_clock.stdout | int }}"

- name: Check whether the etcd data directory exists
  stat:
    path: "{{ etcd_data_dir }}"
  register: etcd_data_dir_stat

- name: List the contents of the etcd data directory
  find:
    paths: "{{ etcd_data_dir }}"
    file_type: any
    hidden: true
  register: etcd_found
  when: etcd_data_dir_stat.stat.exists

# A `member` directory can only have appeared since this run began, from a bootstrap that was interrupted a moment ago.
- name: Check that the etcd data directory is empty
  assert:
    that: etcd_others | length == 0
    fail_msg: >-
      {{ etcd_data_dir }} on {{ inventory_hostname }} is not empty ({{ etcd_others | join(', ') }}). If its contents are no longer needed,
      move them away and run again.
  when: etcd_data_dir_stat.stat.exists and inventory_hostname not in etcd_with_data
  any_errors_fatal: true
  vars:
    etcd_others: "{{ etcd_found.files | map(attribute='path') | reject('search', '/(member|lost[+]found|replaced[.][0-9T]+)$') | list }}"

- name: Check whether the host has run etcd before
  guard: none
  shell: cat /etc/systemd/system/etcd.service 2>/dev/null; docker inspect etcd 2>/dev/null || true
  register: etcd_previous_install
  changed_when: false
  check_mode: false

- name: Check whether the control plane nodes have run pods
  stat:
    path: /var/lib/kubelet/pods
  delegate_to: "{{ item }}"
  loop: "{{ groups['masters'] | default([]) }}"
  run_once: true
  register: etcd_pods
  ignore_unreachable: true
  when: etcd_with_data | length == 0

# A second bootstrap would create an empty cluster, and the kubelets would then stop every pod of the previous one.
- name: Check that the bootstrap does not replace a cluster that lost its data
  assert:
    that: etcd_anew | bool or not etcd_existed
    fail_msg: >-
      No etcd member has data in {{ etcd_data_dir }}, but a cluster existed: {{ 'the control plane nodes have run pods' if etcd_ran_pods
      else 'etcd on ' ~ inventory_hostname ~ ' was bootstrapped' }}. Check that the data disks are mounted, or restore a snapshot with
      etcd-restore.yaml. To bootstrap an empty cluster anyway, add -e etcd_anew=true. Nothing was changed.
  when: etcd_with_data | length == 0
  any_errors_fatal: true
  vars:
    etcd_ran_pods: "{{ true in etcd_pods.results | selectattr('stat', 'defined') | map(attribute='stat.exists') }}"
    etcd_existed: "{{ etcd_ran_pods or etcd_previous_install.stdout is search('initial-cluster-state[^a-z]+existing') }}"
