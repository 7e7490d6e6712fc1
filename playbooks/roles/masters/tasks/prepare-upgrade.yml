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

- name: Download the new control plane
  import_tasks: download-upgrade.yml
