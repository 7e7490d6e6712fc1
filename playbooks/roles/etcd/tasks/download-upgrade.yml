- name: Lock the artifacts of the new version
  include_role:
    name: artifacts
    tasks_from: lock
  when: etcd_is_upstream

- name: Pull the new etcd image
  include_tasks: pull.yml
