- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

- name: Find the installed StorageClasses
  import_tasks: storage-classes.yml

- name: Check that no volume uses the RBD driver before it is removed
  include_tasks: check-no-claims.yml
  vars:
    storage_classes: [rbd]
  when: not storage_rbd_images and 'rbd' in storage_existing_classes

- name: Set up CephFS on the nodes
  import_tasks: node.yml

- name: Make CephFS available to Kubernetes
  include_tasks: kubernetes.yml
  when: storage_login != '' and kube_pattern != 'adopted' and not kube_upstream

# On a node without CephFS, a volume would silently be a directory on the local disk.
- name: Check that the first storage run includes all nodes
  assert:
    that: storage_existing_classes != [] or storage_missing == []
    fail_msg: >-
      The StorageClass is created only when all nodes have CephFS, but this run leaves out {{ storage_missing | join(', ') }}. Run again
      without --limit, when all nodes are reachable
    quiet: true
  vars:
    storage_missing: "{{ (groups['masters'] + groups['nodes'] | default([])) | difference(ansible_play_hosts) }}"
  run_once: true

- name: Apply the StorageClasses and their provisioners
  k8s_set:
    name: platform-storage
    namespace: kplay-storage
    template: "{{ ['cephfs.yaml.j2'] + (['rbd.yaml.j2'] if storage_rbd_images else []) }}"
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
