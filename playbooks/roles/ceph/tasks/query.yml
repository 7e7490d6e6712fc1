- name: Query Ceph's pools and file systems
  guard: none
  command:
    cmd: "{{ ceph_shell }}"
    stdin: for question in 'osd dump' 'osd versions' 'fs ls'; do ceph $question --format json; echo; done
  register: ceph_query
  changed_when: false
  failed_when: false
  check_mode: false

- name: Fail if Ceph did not respond
  fail:
    msg: "Ceph does not respond on {{ ceph_admin_host }}: {{ ceph_query.stderr }}. Run `kplay-ceph ceph status` on that host"
  when: ceph_query.rc != 0

# Separate, because every word of a no_log result is redacted for the rest of the run.
- name: Query Ceph's users and their keys
  guard: none
  command: "{{ ceph_tool }} ceph auth ls --format json"
  register: ceph_auth
  changed_when: false
  check_mode: false
  no_log: true

- name: Record Ceph's users and their keys
  set_fact:
    ceph_current_users: "{{ (ceph_auth.stdout | from_json).auth_dump }}"
  no_log: true

- name: Record Ceph's pools and file systems
  set_fact:
    ceph_current: "{{ dict(['map', 'versions', 'filesystems'] | zip(ceph_query.stdout_lines | select | map('from_json'))) }}"
