kube_upstream: "{{ kube_defaults | int >= 2 }}"
# The version that components are started with. A rollback sets it; it cannot set kube_version, which may come from -e.
kube_release: "{{ kube_version }}"
kube_chosen_versions: "{{ artifact_versions | combine({'kubernetes': kube_release}, {'etcd': etcd_version} if etcd_version is defined else {}) }}"
# The version of each project, and upstream's image of each component (src/cluster/artifacts/table.ts).
kube_versions: "{{ kube_chosen_versions | kplay.cluster.versions }}"
kube_upstream_images: "{{ kube_chosen_versions | kplay.cluster.images }}"

# Names and addresses of all masters, name before address.
kube_master_names: >-
  {% for host in groups['masters'] | default([]) -%}
  {{ hostvars[host].node_name | default(host) }},{{ hostvars[host].node_address | default(hostvars[host].ansible_host | default(host)) }}
  {%- if not loop.last %},{% endif %}{% endfor %}

kube_service_start: "{{ kube_service_cidr | regex_replace('[0-9]+/.*$', '') }}"
kube_service_offset: "{{ kube_service_cidr.split('/')[0].split('.')[-1] }}"

# How each component proves that it works, in the words of component/templates/ask.j2. An address that no API server is behind is held by nobody;
# who holds it is told beside.
kube_master_proofs: "{{ kube_proofs_of_master | dict2items | rejectattr('key', 'in', kube_elsewhere) | items2dict }}"
kube_node_proofs: "{{ kube_proofs_of_node | dict2items | rejectattr('key', 'in', kube_elsewhere) | items2dict }}"
kube_proofs_of_master:
  haproxy: >-
    answers https://127.0.0.1:{{ loadbalancer_admin_port | default(8405) }}/
    --cert {{ kube_pki }}/apiserver-kubelet-client.crt --key {{ kube_pki }}/apiserver-kubelet-client.key
  keepalived: ip -4 -o address show to {{ kube_vip }}/32 >&2; runs keepalived && { ! answers https://127.0.0.1:{{ kube_api_port }}/readyz || answers {{ kube_server }}/readyz; }
  kube-apiserver: answers https://127.0.0.1:{{ kube_api_port }}/readyz
  kube-controller-manager: answers https://127.0.0.1:10257/healthz
  kube-scheduler: answers https://127.0.0.1:10259/healthz
kube_proofs_of_node:
  kubelet: answers http://127.0.0.1:{{ (node_kubelet_config | default({})).healthzPort | default(10248) }}/healthz
  kube-proxy: answers http://127.0.0.1:{{ ((node_proxy_config | default({})).healthzBindAddress | default(':10256')).split(':') | last }}/healthz
  flannel: runs flanneld
# Patterns in which the kubelet runs components, and what it does not run even then.
kube_runs_pods: "{{ kube_pattern in ['static-pods', 'self-hosted'] }}"
kube_units: "{{ ['kubelet', 'haproxy', 'keepalived'] if kube_pattern == 'self-hosted' else ['kubelet'] }}"
# Components of layers that are not kplay's.
kube_elsewhere: >-
  {{ {'loadbalancer': ['haproxy', 'keepalived'], 'proxy': ['kube-proxy'], 'network': ['flannel']} | dict2items | rejectattr('key', 'in', kube_layers)
  | map(attribute='value') | flatten }}
# What each component reads at its start and never again, of the certificates on its host; all others it reads as they are renewed.
kube_read_at_start:
  etcd: [etcd/ca.crt]
  kube-apiserver: [ca.crt, etcd/ca.crt, front-proxy-ca.crt, sa.pub, sa.key]
  haproxy: [ca.crt, apiserver.crt]
  kube-controller-manager: [ca.crt, sa.key, ../controller-manager.conf]
  kube-scheduler: [ca.crt, ../scheduler.conf]
  kubelet: [ca.crt, kubelet.crt]
  kube-proxy: [ca.crt]
  flanneld: [ca.crt]
# Who did not work when a run asked (role component, tasks_from: ask).
component_ill: "{{ (component_answers | default({})).stdout_lines | default([]) | map('split', ' ') | map('last') | list }}"

# Where the platform has storage (role storage): CephFS on masters and nodes, and what its client reads.
kube_storage: "{{ 'storage' in platform_parts | default([]) }}"
kube_cephfs: /mnt/cephfs
kube_cephfs_dir: /etc/kplay-cephfs
# Of tasks_from: modprobe. What kubelet and controller manager see of their host then, for volumes that are block devices.
kube_storage_reads: "{{ (['/sbin/modprobe'] if cluster_modprobe.stat.exists else []) + ['/lib/modules', '/dev'] if kube_storage else [] }}"

# Of what API servers run (tasks_from: running) and of what is wanted.
kube_wanted_minor: "{{ kube_version.split('.')[1] }}"
cluster_oldest_minor: "{{ cluster_running.values() | map('split', '.') | map(attribute=1) | map('int') | min }}"
