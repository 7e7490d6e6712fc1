# Checks that the nodes can change to kube_version, and downloads the new version.
- name: Find an API server that is ready
  include_role:
    name: cluster
    tasks_from: api

- name: Check the kubelet's version skew
  import_tasks: skew.yml
  vars:
    node_lists_all: true

- name: Record the version to roll back to
  set_fact:
    node_version_before: "{{ node_running_version or kube_version }}"

- name: Record the nodes that are already down
  set_fact:
    nodes_down: "{{ node_objects.resources | kplay.cluster.hosts_down(node_names_by_host) }}"
  run_once: true

- name: Plan the batches of nodes
  include_tasks: plan-batches.yml

- name: Wait for the image that is being pulled in the background
  when: node_pull.ansible_job_id is defined
  block:
    - name: Wait until the image is pulled
      async_status:
        jid: "{{ node_pull.ansible_job_id }}"
      register: node_pulled
      until: node_pulled is finished
      retries: "{{ node_pull_seconds }}"
      delay: 1
  always:
    - name: Remove the files of the background job
      async_status:
        jid: "{{ node_pull.ansible_job_id }}"
        mode: cleanup

- name: Download the new version before any node is drained
  import_tasks: download-upgrade.yml
