pki_cas:
  - { file: ca, common_name: kubernetes }
  - { file: etcd/ca, common_name: etcd-ca }
  - { file: front-proxy-ca, common_name: front-proxy-ca }

# What a host needs for each of its groups.
pki_is_etcd_member: "{{ inventory_hostname in groups['etcds'] | default([]) }}"
pki_is_control_plane: "{{ inventory_hostname in groups['masters'] | default([]) }}"
pki_is_node: "{{ pki_is_control_plane or 'nodes' in group_names }}"
pki_leaves: >-
  {{ (pki_member_leaves if pki_is_etcd_member else []) + (pki_master_leaves if pki_is_control_plane else []) + (pki_node_leaves if pki_is_node else []) }}
pki_kubeconfigs: "{{ (pki_master_kubeconfigs if pki_is_control_plane else []) + (pki_node_kubeconfigs if pki_is_node else []) }}"

# The certificates, each with its CA and subject. etcd members use the same certificate as servers and as clients of their peers.
pki_member_leaves:
  - file: etcd/server
    authority: etcd/ca
    common_name: "{{ node_name }}"
    names: ["{{ node_name }}", "{{ node_address }}", localhost, 127.0.0.1]
    usages: [serverAuth, clientAuth]
  - file: etcd/peer
    authority: etcd/ca
    common_name: "{{ node_name }}"
    names: ["{{ node_name }}", "{{ node_address }}", localhost, 127.0.0.1]
    usages: [serverAuth, clientAuth]
  - { file: etcd/healthcheck-client, authority: etcd/ca, common_name: kube-etcd-healthcheck-client, usages: [clientAuth] }

pki_master_leaves:
  - file: apiserver
    authority: ca
    common_name: kube-apiserver
    names: "{{ pki_apiserver_all.split(',') + kube_master_names.split(',') + pki_apiserver_names }}"
    usages: [serverAuth]
  - { file: apiserver-etcd-client, authority: etcd/ca, common_name: kube-apiserver-etcd-client, usages: [clientAuth] }
  - { file: apiserver-kubelet-client, authority: ca, common_name: kube-apiserver-kubelet-client, usages: [clientAuth] }
  - { file: front-proxy-client, authority: front-proxy-ca, common_name: front-proxy-client, usages: [clientAuth] }
  - { file: controller-manager, authority: ca, common_name: 'system:kube-controller-manager', usages: [clientAuth] }
  - { file: scheduler, authority: ca, common_name: 'system:kube-scheduler', usages: [clientAuth] }
pki_apiserver_all: "kubernetes,kubernetes.default,kubernetes.default.svc,kubernetes.default.svc.{{ kube_domain }},localhost,127.0.0.1,{{ kube_service_address }},{{ kube_vip }}"

pki_node_leaves:
  - { file: kubelet-client, authority: ca, common_name: 'system:node:{{ node_name }}', organization: 'system:nodes', usages: [clientAuth] }
  - { file: kubelet, authority: ca, common_name: "{{ node_name }}", names: ["{{ node_name }}", "{{ node_address }}"], usages: [serverAuth] }
  - { file: kube-proxy, authority: ca, common_name: 'system:kube-proxy', usages: [clientAuth] }
  - { file: flannel, authority: ca, common_name: flannel, usages: [clientAuth] }

pki_master_kubeconfigs:
  - { name: controller-manager, user: controller-manager, server: "{{ kube_local_server }}" }
  - { name: scheduler, user: scheduler, server: "{{ kube_local_server }}" }
pki_node_kubeconfigs:
  - { name: kubelet, user: kubelet-client, server: "{{ kube_server }}" }
  - { name: kube-proxy, user: kube-proxy, server: "{{ kube_server }}" }
  - { name: flannel, user: flannel, server: "{{ kube_server }}" }

# What this run manages: everything, but on an adopted host only what is due for renewal (adopted.yml).
pki_issued: "{{ pki_due.leaves if kube_pattern == 'adopted' else pki_leaves }}"
pki_written: "{{ [] if kube_pattern == 'adopted' else pki_kubeconfigs | map(attribute='name') | list + ['admin'] }}"

# The trust bundles for the hosts. During a CA rotation they contain both the old and the new CAs.
pki_trusted: "{{ pki_dir ~ '/trusted' if (pki_dir ~ '/trusted') is directory else pki_dir }}"
pki_is_rotating: "{{ (pki_dir ~ '/trusted') is directory }}"

# For restart-workloads.yml: all workloads, those with the update strategy OnDelete, and those of them that kplay does not manage.
pki_running: "{{ pki_workloads.results | map(attribute='resources') | flatten }}"
pki_on_delete_workloads: "{{ pki_running | selectattr('spec.updateStrategy', 'defined') | selectattr('spec.updateStrategy.type', 'eq', 'OnDelete') | list }}"
pki_manual_restarts: "{{ pki_on_delete_workloads | map(attribute='metadata.name') | difference(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy', 'flannel']) }}"

# The encryption configurations that encrypt.yaml has rolled out so far. API servers read with all providers and write with the first.
pki_encryption_stages: >-
  {{ ([pki_encryption_reads] if (pki_dir ~ '/encryption/key') is file else []) + ([pki_encryption_writes] if (pki_dir ~ '/encryption/read-by-all') is file else []) }}
pki_encryption_reads:
  apiVersion: apiserver.config.k8s.io/v1
  kind: EncryptionConfiguration
  resources: [{ resources: [secrets], providers: [{ identity: {} }, "{{ pki_secretbox }}"] }]
pki_encryption_writes:
  apiVersion: apiserver.config.k8s.io/v1
  kind: EncryptionConfiguration
  resources: [{ resources: [secrets], providers: ["{{ pki_secretbox }}", { identity: {} }] }]
pki_secretbox:
  secretbox: { keys: [{ name: kplay, secret: "{{ lookup('file', pki_dir ~ '/encryption/key') }}" }] }
