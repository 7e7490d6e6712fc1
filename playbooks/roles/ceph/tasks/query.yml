- name: ask Ceph for its pools and users
  guard: none
  command:
    cmd: "{{ ceph_shell }}"
    stdin: for question in 'osd dump' 'osd versions' 'fs ls' 'auth ls'; do ceph $question --format json; echo; done
  register: ceph_query
  changed_when: false
  failed_when: false
  check_mode: false
  no_log: true

- name: stop where Ceph does not answer
  fail:
    msg: "Ceph does not answer on {{ ceph_admin_host }}: {{ ceph_query.stderr }}"
  when: ceph_query.rc != 0

- name: know them
  set_fact:
    ceph_current: "{{ dict(['map', 'versions', 'filesystems', 'auth'] | zip(ceph_query.stdout_lines | select | map('from_json'))) }}"
  no_log: true
