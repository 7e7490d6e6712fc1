- name: Query Ceph's pools, file systems and users
  guard: none
  command:
    cmd: "{{ ceph_shell }}"
    stdin: for question in 'osd dump' 'osd versions' 'fs ls' 'auth ls'; do ceph $question --format json; echo; done
  register: ceph_query
  changed_when: false
  failed_when: false
  check_mode: false
  no_log: true

- name: Fail if Ceph did not respond
  fail:
    msg: "Ceph does not respond on {{ ceph_admin_host }}: {{ ceph_query.stderr }}. Run `kplay-ceph ceph status` on that host"
  when: ceph_query.rc != 0

- name: Record Ceph's pools, file systems and users
  set_fact:
    ceph_current: "{{ dict(['map', 'versions', 'filesystems', 'auth'] | zip(ceph_query.stdout_lines | select | map('from_json'))) }}"
  no_log: true
