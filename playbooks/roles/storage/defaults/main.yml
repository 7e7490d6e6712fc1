# An external Ceph cluster instead of [cephs]: its monitors' addresses, and one user's keyring as text. Keep the keyring in a vault.
storage_monitors: []
storage_keyring: ''
# Its file system, and this cluster's directory in it.
storage_filesystem: cephfs
storage_path: /

# Makes `cephfs` the default StorageClass.
storage_is_default: true

# The images of ceph-csi and its sidecars, which enable the StorageClass `rbd`: {plugin: …, provisioner: …, attacher: …, resizer: …,
# registrar: …}.
storage_rbd_images: {}
storage_rbd_pool: rbd
