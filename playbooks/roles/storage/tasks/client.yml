- name: run the client of CephFS
  include_role:
    name: component
  vars:
    component_name: cephfs
    # Whatever the cluster's: what a unit mounts in a root of its own, the host does not see.
    component_pattern: systemd-docker
    component_image: "{{ storage_client_image }}"
    component_host: true
    component_privileged: true
    component_reads: ["{{ kube_cephfs_dir }}"]
    component_shares: ["{{ kube_cephfs | dirname }}", /var/lib/kubelet]
    component_stop_seconds: 30
    # ceph-fuse remounts to empty the kernel's cache, which FUSE refuses to util-linux 2.39 and later unless they ask in the old way.
    component_env: { LIBMOUNT_FORCE_MOUNT2: always }
    component_config: "{{ storage_key | hash('sha256') }}"
    component_command:
      - /bin/sh
      - "{{ kube_cephfs_dir }}/mount.sh"
      - "{{ kube_cephfs }}"
      - --conf={{ kube_cephfs_dir }}/ceph.conf
      - --id={{ storage_user }}
      - --client-fs={{ 'cephfs' if storage_is_managed else storage_filesystem }}
      - --client-mountpoint={{ '/' if storage_is_managed else storage_path }}
