- name: Discover the Ceph cluster
  include_role:
    name: ceph
    tasks_from: discover
    public: true

- name: Validate the choice of Ceph cluster and the RBD images
  assert:
    that: storage_problems == []
    fail_msg: "{{ storage_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    storage_problems: >-
      {{ {'storage_rbd_images': storage_rbd_images} | kplay.cluster.storage_problems({
      'ceph_hosts': ceph_hosts,
      'monitors': storage_monitors,
      'keyring': {'users': storage_given_users | length, 'keys': storage_given_keys | length}
      if kube_storage and not storage_is_managed else none,
      }) }}
  run_once: true

- name: Check that the cluster's volumes stay on the same Ceph cluster
  assert:
    that: storage_is_managed or ceph_fsids == []
    fail_msg: >-
      The cluster's volumes are on its own Ceph cluster, but [cephs] is empty. To switch to an external one, restore [cephs] and run with
      -e remove=storage first. Nothing was changed
    quiet: true
  run_once: true
