# The inputs of the module cluster_status. The health checks themselves are in src/cluster/health.
status_is_etcd: "{{ inventory_hostname in groups['etcds'] | default([]) }}"
status_is_control_plane: "{{ inventory_hostname in groups['masters'] | default([]) }}"
status_is_node: "{{ status_is_control_plane or 'nodes' in group_names }}"
# kubeadm and kubespray keep some certificates in other places.
status_is_adopted: "{{ kube_pattern == 'adopted' }}"

status_etcd_certificates: >-
  {{ ['ca', 'server', 'peer', 'healthcheck-client'] | map('regex_replace', '^(.*)$', kube_pki ~ '/etcd/\1.crt') | list
  if status_is_etcd and kube_etcd_scheme == 'https' else [] }}
status_control_plane_certificates: >-
  {{ (['apiserver', 'apiserver-kubelet-client', 'front-proxy-client'] + ([] if status_is_adopted else ['controller-manager', 'scheduler'])
  + (['apiserver-etcd-client'] if kube_etcd_scheme == 'https' else [])) | map('regex_replace', '^(.*)$', kube_pki ~ '/\1.crt') | list
  + (['admin', 'controller-manager', 'scheduler'] | map('regex_replace', '^(.*)$', kube_dir ~ '/\1.conf') | list
  if status_is_adopted else [])
  if status_is_control_plane else [] }}
status_node_certificates: >-
  {{ [] if not status_is_node else [kube_pki ~ '/ca.crt', '/var/lib/kubelet/pki/kubelet-client-current.pem'] if status_is_adopted
  else ['ca', 'kubelet-client', 'kubelet', 'kube-proxy', 'flannel'] | map('regex_replace', '^(.*)$', kube_pki ~ '/\1.crt') | list }}

status_components: >-
  {{ ((['etcd'] if status_is_etcd else [])
  + (['kube-apiserver', 'haproxy', 'keepalived', 'kube-controller-manager', 'kube-scheduler'] if status_is_control_plane else [])
  + (['kubelet', 'kube-proxy', 'cilium-agent' if kube_has_cilium else 'flannel'] if status_is_node else [])) | reject('in', kube_unmanaged_components) | list }}

# The etcdctl command line for suggested commands, as role etcd builds it.
status_etcd_variants: { systemd-docker: systemd, systemd: binary, static-pods: binary, self-hosted: binary, adopted: adopted }
status_etcd_variant: "{{ etcd_variant | default(status_etcd_variants[kube_pattern]) | default('docker') }}"
status_etcd_prefixes:
  binary: /opt/kplay/etcd/usr/local/bin/
  adopted: /proc/$(pidof -s etcd)/root/usr/local/bin/
status_etcd_prefix: "{{ etcd_programs | default(status_etcd_prefixes[status_etcd_variant]) | default('docker exec etcd ') }}"
status_etcd_tls_options: >-
  --endpoints https://127.0.0.1:2379 --cacert {{ kube_pki }}/etcd/ca.crt
  --cert {{ kube_pki }}/etcd/healthcheck-client.crt --key {{ kube_pki }}/etcd/healthcheck-client.key

status_cluster:
  etcds: "{{ groups['etcds'] | default([]) }}"
  masters: "{{ groups['masters'] | default([]) }}"
  vip: "{{ kube_vip or '' }}"
  pattern: "{{ kube_pattern }}"
  upstream: "{{ kube_upstream }}"
  etcd_tls: "{{ kube_etcd_scheme == 'https' }}"
  etcdctl: "{{ status_etcd_prefix }}etcdctl{{ ' ' ~ status_etcd_tls_options if kube_etcd_scheme == 'https' else '' }}"
  units: "{{ kube_units }}"
