- name: Discover the Ceph cluster
  include_role:
    name: ceph
    tasks_from: discover
    public: true

- name: refuse storage that is not told right
  run_once: true
  block:
    - name: refuse to guess which Ceph
      assert:
        that: storage_is_managed != (storage_monitors | length > 0)
        fail_msg: storage needs either hosts in [cephs], or storage_monitors and storage_keyring of a Ceph that is there. Nothing was changed
        quiet: true

    - name: refuse a Ceph that cannot be logged in to
      assert:
        that: storage_monitors is not string and storage_given_users | length == 1 and storage_given_keys | length == 1
        fail_msg: storage_monitors is a list of addresses, and storage_keyring the text that `ceph auth get client.NAME` prints. Nothing was changed
        quiet: true
      when: kube_storage and not storage_is_managed

    - name: refuse a part of ceph-csi
      assert:
        that: storage_rbd_images is mapping and storage_rbd_images | sort in [[], storage_rbd_parts | sort]
        fail_msg: storage_rbd_images names an image for each of {{ storage_rbd_parts | join(', ') }}. Nothing was changed
        quiet: true

- name: Check that the cluster's volumes stay on the same Ceph cluster
  assert:
    that: storage_is_managed or ceph_fsids == []
    fail_msg: >-
      The cluster's volumes are on its own Ceph cluster, but [cephs] is empty. To switch to an external one, restore [cephs] and run with
      -e remove=storage first. Nothing was changed
    quiet: true
  run_once: true
