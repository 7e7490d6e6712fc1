# Bootstrap needs a quorum, so the members start together. Only here is the cluster state `new`: it is then rewritten to `existing`, so
# that no member can ever bootstrap a second cluster. A run may be killed at any point: the next run resumes the bootstrap.
- name: Remove the recorded ID of the previous etcd cluster
  file:
    path: "{{ etcd_record }}"
    state: absent
  delegate_to: localhost
  run_once: true
  become: false
  when: etcd_with_data | length == 0

- name: Create the etcd data directory
  file:
    path: "{{ etcd_data_dir }}"
    state: directory
    mode: '0700'
  any_errors_fatal: true

- name: Start all etcd members together
  include_tasks: "{{ etcd_variant }}.yml"
  when: inventory_hostname not in etcd_with_data
  vars:
    etcd_cluster_state: new

- name: Wait until etcd has a quorum
  import_tasks: healthy.yml
  any_errors_fatal: true

# No client has written yet and the membership is on disk, so killing all members at once is safe, and faster than a rolling restart with
# its leader transfers. Under systemd, which stops a member gracefully, and after an interrupted bootstrap, when clients may have written,
# the members are restarted later, one at a time. A single member is always restarted here, because its guard refuses every later restart.
- name: Switch the initial cluster state to existing
  when: (etcd_variant == 'docker' or etcd_members | length == 1) and etcd_with_data | length == 0 and not ansible_check_mode
  guard: none
  any_errors_fatal: true
  block:
    - name: Restart all etcd members together
      include_tasks: "{{ etcd_variant }}.yml"
      vars:
        etcd_cluster_state: existing
        etcd_stop_seconds: 0

    - name: Wait until etcd has a quorum again
      import_tasks: healthy.yml

- name: Get each etcd member's cluster ID and leader
  guard: none
  command: "{{ etcdctl }} endpoint status -w json"
  register: etcd_status
  changed_when: false

# In check mode there is no cluster yet.
- name: Verify the bootstrapped etcd cluster
  when: not ansible_check_mode
  block:
    - name: Check that etcd has one cluster ID and one leader
      assert:
        that:
          - etcd_clusters | unique | length == 1
          - etcd_leaders | unique | length == 1
        fail_msg: >-
          The etcd members disagree after the bootstrap: cluster IDs {{ etcd_clusters | join(', ') }}, leaders {{ etcd_leaders | join(', ')
          }}. Run `kplay status` and read the members' logs.
      run_once: true
      vars:
        etcd_states: "{{ etcd_members | map('extract', hostvars, ['etcd_status', 'stdout']) | map('from_json') | map('first') | map(attribute='Status') | list }}"
        etcd_clusters: "{{ etcd_states | map(attribute='header.cluster_id') | list }}"
        etcd_leaders: "{{ etcd_states | map(attribute='leader') | list }}"
