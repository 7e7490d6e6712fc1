- name: Read the size of the member's database
  guard: none
  command: "{{ etcdctl }} endpoint status --write-out json"
  register: etcd_database
  changed_when: false
  check_mode: false

# A member serves no request meanwhile.
- name: Defragment the member under its guard
  guard: etcd_quorum
  when: etcd_space.needs_defrag
  vars:
    etcd_space: "{{ etcd_database.stdout | kplay.cluster.etcd_space(etcd_defrag_percent, etcd_defrag_min_mb) }}"
  block:
    - name: Defragment the etcd follower
      command: "{{ etcdctl }} defrag --command-timeout 10m"
      when: not etcd_space.is_leader

    - name: Defragment the etcd leader
      command: "{{ etcdctl }} defrag --command-timeout 10m"
      when: etcd_space.is_leader
