- name: Check the host's support for block volumes
  include_role:
    name: cluster
    tasks_from: modprobe
  when: kube_mounts_storage

- name: Run the kubelet
  include_role:
    name: component
  vars:
    component_name: kubelet
    component_image: "{{ '' if kube_upstream else kube_images.kubelet }}"
    component_host: true
    component_privileged: true
    component_env: "{{ kube_client_env }}"
    component_reads: "{{ ['/etc/machine-id', '/etc/os-release', '/etc/cni', kube_dir] + kube_storage_reads | difference(component_writes) }}"
    component_writes: [/sys, /dev, /run, /var/lib/containerd, /var/log/pods, /var/log/containers]
    # The kubelet bind-mounts subPaths itself. It gets the parent directory of CephFS, so that it sees each new mount.
    component_shares: "{{ ['/var/lib/kubelet'] + ([kube_cephfs | dirname] if kube_mounts_storage else []) }}"
    component_command:
      - "{{ '/opt/kplay/kubelet-' ~ kube_release if kube_upstream else '/usr/local/bin' }}/kubelet"
      - --config={{ kube_dir }}/kubelet.yaml
      - --kubeconfig={{ kube_dir }}/kubelet.conf
      - --hostname-override={{ node_name }}
      - --node-ip={{ node_address }}{{ ',' ~ node_address_ipv6 if kube_is_dual_stack else '' }}
    component_config: "{{ lookup('template', 'kubelet.yaml.j2') }}"
    component_file_mode: "{{ kube_file_mode }}"
