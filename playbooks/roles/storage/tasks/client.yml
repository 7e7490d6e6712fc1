- name: Run the CephFS client
  include_role:
    name: component
  vars:
    component_name: cephfs
    # In every deployment mode: a mount made by a unit with its own root directory is not visible on the host.
    component_pattern: systemd-docker
    component_image: "{{ storage_client_image }}"
    component_host: true
    component_privileged: true
    component_reads: ["{{ kube_cephfs_dir }}"]
    component_shares: ["{{ kube_cephfs | dirname }}", /var/lib/kubelet]
    component_stop_seconds: 30
    # ceph-fuse remounts to invalidate the kernel's cache. With util-linux 2.39 and later, FUSE rejects that unless mount(2) is used.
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
