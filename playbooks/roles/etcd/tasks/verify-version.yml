- name: ask the member what it runs
  guard: none
  command: "{{ etcdctl }} endpoint status -w json"
  register: etcd_status
  changed_when: false

- name: it runs what was asked for
  assert:
    that: etcd_runs == etcd_wanted
    fail_msg: "{{ etcd_image }} is etcd {{ etcd_runs }}, and not {{ etcd_wanted }}"
  vars:
    etcd_runs: "{{ (etcd_status.stdout | from_json)[0].Status.version }}"
