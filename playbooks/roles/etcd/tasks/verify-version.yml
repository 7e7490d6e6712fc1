- name: Get the etcd member's version
  guard: none
  command: "{{ etcdctl }} endpoint status -w json"
  register: etcd_status
  changed_when: false

- name: Check that the etcd member runs the target version
  assert:
    that: etcd_runs == etcd_wanted
    fail_msg: "{{ etcd_image }} contains etcd {{ etcd_runs }}, not {{ etcd_wanted }}. Correct the image or etcd_version."
  vars:
    etcd_runs: "{{ (etcd_status.stdout | from_json)[0].Status.version }}"
