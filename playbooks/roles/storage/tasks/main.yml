- name: find the API
  include_role:
    name: cluster
    tasks_from: api

- name: see which classes it serves
  import_tasks: storage-classes.yml

- name: refuse to take the driver from its volumes
  include_tasks: check-no-claims.yml
  vars:
    storage_classes: [rbd]
  when: not storage_rbd_images and 'rbd' in storage_existing_classes

- name: have CephFS on the nodes
  import_tasks: node.yml

- name: let Kubernetes see it
  include_tasks: kubernetes.yml
  when: storage_login != '' and kube_pattern != 'adopted'

# On a node that was never prepared, a volume would be a folder on its own disk.
- name: refuse to begin with a part of the nodes
  assert:
    that: storage_existing_classes != [] or storage_missing == []
    fail_msg: claims are served once all nodes have CephFS, and this run lacks {{ storage_missing | join(', ') }}
    quiet: true
  vars:
    storage_missing: "{{ (groups['masters'] + groups['nodes'] | default([])) | difference(ansible_play_hosts) }}"
  run_once: true

- name: serve claims
  k8s_set:
    name: platform-storage
    namespace: kplay-storage
    template: "{{ ['cephfs.yaml.j2'] + (['rbd.yaml.j2'] if storage_rbd_images else []) }}"
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
