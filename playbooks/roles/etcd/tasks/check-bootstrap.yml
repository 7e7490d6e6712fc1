# What founding a cluster asks for. Nothing is changed here, and one host's refusal stops all of them.
- name: refuse an even number of members
  assert:
    that: etcd_members | length is odd
    fail_msg: >-
      {{ etcd_members | length }} members bear no more failures than {{ etcd_members | length - 1 }}: a cluster is founded with an odd number.
      Take one out of [etcds], or add one.
  run_once: true

- name: refuse two members at one address
  assert:
    that: etcd_peer_addresses.split() | unique | length == etcd_members | length
    fail_msg: "each member needs an address of its own, but those of [etcds] are {{ etcd_peer_addresses }}"
  run_once: true

- name: refuse to found a cluster with some of its members
  assert:
    that: etcd_members | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      founding a cluster needs all of its members at once, but this run leaves out
      {{ etcd_members | difference(ansible_play_hosts) | join(', ') }} (--limit, or a host that failed)
  run_once: true

- name: Note the controller's time
  set_fact:
    etcd_controller_time: "{{ now().timestamp() | int }}"

- name: compare the clock with the controller's
  guard: none
  command: date +%s
  register: etcd_clock
  changed_when: false
  check_mode: false

# Leases expire by the leader's clock, and certificates by everyone's. The host read its clock at some time since it was asked: a slow host is no wrong clock.
- name: refuse a clock that is off
  assert:
    that: "[etcd_ahead | int, etcd_behind | int] | max <= etcd_max_clock_skew | int"
    fail_msg: >-
      the clock of {{ inventory_hostname }} is {{ etcd_ahead ~ ' s ahead of' if etcd_ahead | int > 0 else etcd_behind ~ ' s behind' }} the
      controller's: set it right, and keep it so (chrony, systemd-timesyncd)
  any_errors_fatal: true
  vars:
    etcd_ahead: "{{ etcd_clock.stdout | int - now().timestamp() | int }}"
    etcd_behind: "{{ etcd_controller_time | int - etcd_clock.stdout | int }}"

- name: see whether there is a data folder
  stat:
    path: "{{ etcd_data_dir }}"
  register: etcd_data_dir_stat

- name: see what is in it
  find:
    paths: "{{ etcd_data_dir }}"
    file_type: any
    hidden: true
  register: etcd_found
  when: etcd_data_dir_stat.stat.exists

# A member's own data can only have come since the run began: of a founding that was cut off a moment ago.
- name: refuse a data folder that is not empty
  assert:
    that: etcd_others | length == 0
    fail_msg: >-
      {{ etcd_data_dir }} on {{ inventory_hostname }} is not empty ({{ etcd_others | join(', ') }}):
      move it away if nothing in it is needed any more
  when: etcd_data_dir_stat.stat.exists and inventory_hostname not in etcd_with_data
  any_errors_fatal: true
  vars:
    etcd_others: "{{ etcd_found.files | map(attribute='path') | reject('search', '/(member|lost[+]found|replaced[.][0-9T]+)$') | list }}"

- name: see whether a member was here
  guard: none
  shell: cat /etc/systemd/system/etcd.service 2>/dev/null; docker inspect etcd 2>/dev/null || true
  register: etcd_previous_install
  changed_when: false
  check_mode: false

- name: see whether masters ran pods
  stat:
    path: /var/lib/kubelet/pods
  delegate_to: "{{ item }}"
  loop: "{{ groups['masters'] | default([]) }}"
  run_once: true
  register: etcd_pods
  ignore_unreachable: true
  when: etcd_with_data | length == 0

# Founded once more, it would be an empty cluster, and the nodes would end all that the old one let them run.
- name: refuse to found anew what lost all of its data
  assert:
    that: etcd_anew | bool or not etcd_existed
    fail_msg: >-
      no member has data in {{ etcd_data_dir }}, but there was a cluster: {{ 'masters ran pods' if etcd_ran_pods else 'etcd on ' ~ inventory_hostname ~ ' was founded' }}. Is a disk not
      mounted? Else restore a snapshot on all members (etcd-restore.yaml). To begin with an empty cluster all the same: -e etcd_anew=true. Nothing was changed.
  when: etcd_with_data | length == 0
  any_errors_fatal: true
  vars:
    etcd_ran_pods: "{{ true in etcd_pods.results | selectattr('stat', 'defined') | map(attribute='stat.exists') }}"
    etcd_existed: "{{ etcd_ran_pods or etcd_previous_install.stdout is search('initial-cluster-state[^a-z]+existing') }}"
