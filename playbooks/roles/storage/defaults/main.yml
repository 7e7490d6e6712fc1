# A Ceph that is there already, in the place of [cephs]: addresses of its monitors, and the text of one user's keyring, out of a vault.
storage_monitors: []
storage_keyring: ''
# Its file system, and the folder in it that is this cluster's.
storage_filesystem: cephfs
storage_path: /

# Another one is a new mount on every node, and a drain of those whose pods use it.
storage_client_image: "{{ ceph_image }}"
storage_provisioner_version: 0.0.37
storage_provisioner_image: "{{ registry }}/root/local-path-provisioner:v{{ storage_provisioner_version }}"
# Claims that name no class get `cephfs`.
storage_is_default: true

# The class `rbd` is there when these name the images of ceph-csi and its sidecars: {plugin: …, provisioner: …, attacher: …, resizer: …, registrar: …}.
storage_rbd_images: {}
storage_rbd_pool: rbd
