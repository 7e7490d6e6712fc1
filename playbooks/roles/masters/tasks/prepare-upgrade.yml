# Checks that the control plane can change to kube_version, and pulls its images. Also recovers an API server after an interrupted run.
- name: Recover the API server after an interrupted run
  include_role:
    name: component
    tasks_from: recover-container
  vars:
    component_name: kube-apiserver

- name: Wait until the recovered API server is ready
  include_tasks: ready.yml
  vars:
    masters_run: "{{ component_recovered }}"
  when: component_recovered is changed

- name: Check that the API servers can run kube_version
  import_tasks: skew.yml

- name: Check that every API server responds
  assert:
    that: masters_down | length == 0
    fail_msg: >-
      The API server on {{ masters_down | join(', ') }} does not respond. Recover it first (`kplay status` shows how),
      then run again. Nothing was changed.
  vars:
    masters_down: "{{ groups['masters'] | difference(cluster_running.keys() | list) }}"
  run_once: true

# Only once per run: by the time the controllers are upgraded, the API servers already run the new version.
- name: Record the control plane version to roll back to
  set_fact:
    masters_version_before: "{{ cluster_running[inventory_hostname] }}"
  when: masters_version_before is not defined

- name: Lock the artifacts of the new version
  include_role:
    name: artifacts
    tasks_from: lock
  when: kube_upstream

# One host at a time: unpacking an image competes with etcd for disk and CPU, and must not slow down a quorum.
- name: Pull the new control plane images before any component restarts
  include_role:
    name: component
    tasks_from: pull
  loop: "{{ ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] | map('extract', kube_images) | unique }}"
  loop_control:
    loop_var: component_image
  vars:
    component_name: Kubernetes
    component_pulls_at_once: 1
