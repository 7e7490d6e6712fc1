# Can the masters be taken to kube_version? Asks, pulls, and brings back what a run was cut off at.
- name: bring back an API server that a run was cut off at
  include_role:
    name: component
    tasks_from: recover-container
  vars:
    component_name: kube-apiserver

- name: wait until it is ready
  include_tasks: ready.yml
  vars:
    masters_run: "{{ component_recovered }}"
  when: component_recovered is changed

- name: refuse a version that the API servers cannot go to
  import_tasks: skew.yml

- name: refuse while an API server is down
  assert:
    that: masters_down | length == 0
    fail_msg: >-
      the API server on {{ masters_down | join(', ') }} does not answer: bring it back first (kplay status shows how), then run again. Nothing was
      changed
  vars:
    masters_down: "{{ groups['masters'] | difference(cluster_running.keys() | list) }}"
  run_once: true

# Once a run: when it is the controllers' turn, the API servers have been upgraded.
- name: know what to go back to
  set_fact:
    masters_version_before: "{{ cluster_running[inventory_hostname] }}"
  when: masters_version_before is not defined

- name: Lock the artifacts of the new version
  include_role:
    name: artifacts
    tasks_from: lock
  when: kube_upstream

# One at a time: unpacking an image takes the disk and the processors that the member of etcd needs, and a quorum must not be slow at once.
- name: pull the image everywhere, so that the gap is a restart and not a pull
  include_role:
    name: component
    tasks_from: pull
  loop: "{{ ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] | map('extract', kube_images) | unique }}"
  loop_control:
    loop_var: component_image
  vars:
    component_name: Kubernetes
    component_pulls_at_once: 1
