# Bootstrap needs a quorum, so the members start together. The flags say `new` only here: afterwards they are rewritten to `existing`, so that
# no member can ever found a second cluster. A run may be killed anywhere in here: the next one begins again, and what is done already stays.
- name: forget a cluster that is no more
  file:
    path: "{{ etcd_record }}"
    state: absent
  delegate_to: localhost
  run_once: true
  become: false
  when: etcd_with_data | length == 0

- name: make the data folder
  file:
    path: "{{ etcd_data_dir }}"
    state: directory
    mode: '0700'
  any_errors_fatal: true

- name: start the members together
  include_tasks: "{{ etcd_variant }}.yml"
  when: inventory_hostname not in etcd_with_data
  vars:
    etcd_cluster_state: new

- name: wait until the cluster has a quorum
  import_tasks: healthy.yml
  any_errors_fatal: true

# Nobody has written yet, and what the members agreed on is on their disks. Killed all at once they are back sooner than one after another, and no
# leader looks for someone to hand over to. A unit ends its member in its own way, and a founding that was cut off may have been written to since: there
# it is done later, one at a time. The only member has no such later: its guard refuses every restart.
- name: say that the cluster exists
  when: (etcd_variant == 'docker' or etcd_members | length == 1) and etcd_with_data | length == 0 and not ansible_check_mode
  guard: none
  any_errors_fatal: true
  block:
    - name: start the members anew, together
      include_tasks: "{{ etcd_variant }}.yml"
      vars:
        etcd_cluster_state: existing
        etcd_stop_seconds: 0

    - name: wait until they have a quorum again
      import_tasks: healthy.yml

- name: ask every member what it belongs to
  guard: none
  command: "{{ etcdctl }} endpoint status -w json"
  register: etcd_status
  changed_when: false

# In a check there is no cluster yet.
- name: make sure of what was founded
  when: not ansible_check_mode
  block:
    - name: there is one cluster with one leader
      assert:
        that:
          - etcd_clusters | unique | length == 1
          - etcd_leaders | unique | length == 1
        fail_msg: "the members do not agree: clusters {{ etcd_clusters | join(', ') }}, leaders {{ etcd_leaders | join(', ') }}"
      run_once: true
      vars:
        etcd_states: "{{ etcd_members | map('extract', hostvars, ['etcd_status', 'stdout']) | map('from_json') | map('first') | map(attribute='Status') | list }}"
        etcd_clusters: "{{ etcd_states | map(attribute='header.cluster_id') | list }}"
        etcd_leaders: "{{ etcd_states | map(attribute='leader') | list }}"
