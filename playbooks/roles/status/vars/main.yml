# What was heard of a host, as the table and the remarks say it.
status_is_member: "{{ inventory_hostname in groups['etcds'] | default([]) }}"
status_is_master: "{{ inventory_hostname in groups['masters'] | default([]) }}"
status_is_node: "{{ status_is_master or inventory_hostname in groups['nodes'] | default([]) }}"

status_member_certificates: >-
  {{ ['ca', 'server', 'peer', 'healthcheck-client'] | map('regex_replace', '^(.*)$', kube_pki ~ '/etcd/\1.crt') | list
  if status_is_member and kube_etcd_scheme == 'https' else [] }}
status_master_certificates: >-
  {{ (['apiserver', 'apiserver-kubelet-client', 'front-proxy-client'] + ([] if status_is_adopted else ['controller-manager', 'scheduler'])
  + (['apiserver-etcd-client'] if kube_etcd_scheme == 'https' else [])) | map('regex_replace', '^(.*)$', kube_pki ~ '/\1.crt') | list
  + (['admin', 'controller-manager', 'scheduler'] | map('regex_replace', '^(.*)$', kube_dir ~ '/\1.conf') | list if status_is_adopted else [])
  if status_is_master else [] }}
status_node_certificates: >-
  {{ [] if not status_is_node else [kube_pki ~ '/ca.crt', '/var/lib/kubelet/pki/kubelet-client-current.pem'] if status_is_adopted
  else ['ca', 'kubelet-client', 'kubelet', 'kube-proxy', 'flannel'] | map('regex_replace', '^(.*)$', kube_pki ~ '/\1.crt') | list }}
# Set up by somebody else, with some certificates in other places.
status_is_adopted: "{{ kube_pattern == 'adopted' }}"

# Components, each with how bad it is when it does not run.
status_components: "{{ status_all | dict2items | rejectattr('key', 'in', kube_unmanaged_components) | items2dict }}"
status_all: "{{ (status_of_member if status_is_member else {}) | combine(status_of_master if status_is_master else {}, status_of_node if status_is_node else {}) }}"
status_of_member: { etcd: 10 }
status_of_master: { kube-apiserver: 14, haproxy: 16, keepalived: 16, kube-controller-manager: 20, kube-scheduler: 20 }
status_of_node: { kubelet: 30, kube-proxy: 32, flannel: 32 }

# The lines of look.sh, by their first word.
status_lines: "{{ (status_look | default({})).stdout_lines | default([]) }}"
status_is_heard: "{{ status_lines | length > 0 }}"
status_said: "{{ dict(status_lines | reject('match', 'component|peer') | map('regex_replace', '^([a-z]+) ', '\\1\n') | map('split', '\n')) }}"
status_found: "{{ status_lines | select('match', 'component ') | map('split') | list }}"
status_peers: "{{ status_lines | select('match', 'peer ') | map('split') | list }}"

status_etcd_says: "{{ status_said.etcd[4:] | from_json if status_said.etcd | default('') is match('200') else {} }}"
status_etcd_version: "{{ status_etcd_says.version | default('') }}"
status_etcd_leader: "{{ status_etcd_says.leader | default('0') }}"
status_leads: "{{ status_etcd_leader != '0' and status_etcd_leader == status_etcd_says.header.member_id }}"
# As the role etcd runs it.
status_variant: "{{ etcd_variant | default({'systemd-docker': 'systemd', 'systemd': 'binary', 'static-pods': 'binary', 'self-hosted': 'binary', 'adopted': 'adopted'}[kube_pattern]) | default('docker') }}"
status_programs: "{{ etcd_programs | default({'binary': '/opt/kplay/etcd/usr/local/bin/', 'adopted': status_own_programs}[status_variant] | default('docker exec etcd ')) }}"
status_own_programs: /proc/$(pidof -s etcd)/root/usr/local/bin/
status_login: " --endpoints https://127.0.0.1:2379 --cacert {{ kube_pki }}/etcd/ca.crt --cert {{ kube_pki }}/etcd/healthcheck-client.crt --key {{ kube_pki }}/etcd/healthcheck-client.key"
status_etcdctl: "{{ status_programs }}etcdctl{{ status_login if kube_etcd_scheme == 'https' else '' }}"
# Started without its data, a member panics, or is let in and has forgotten what it voted for.
status_is_empty: "{{ status_is_member and not status_etcd_version and 'lost' in status_said }}"
status_members: "{{ status_said.members[4:] | from_json if status_said.members | default('') is match('200') else [] }}"
status_api_version: "{{ (status_said.version[4:] | from_json).gitVersion | regex_replace('^v', '') if status_said.version | default('') is match('200') else '' }}"
status_api_answers: "{{ (status_said.ready | default('000')).split() | first }}"
status_api_fails: "{{ status_said.ready | default('') | regex_findall('\\[-\\]([^ ]+)') | join(', ') }}"
# Who is not root may see no component.
status_is_bare: "{{ status_is_heard and not status_found and not status_etcd_version and status_api_answers == '000' and status_said | intersect(['user', 'silent']) | length == 0 }}"
status_holds: "{{ 'holds' in status_said }}"

status_node: "{{ status_nodes | default([]) | selectattr('metadata.name', 'eq', node_name) | first | default({}) }}"
status_kubelet_version: "{{ ((status_node.status | default({})).nodeInfo | default({})).kubeletVersion | default('') | regex_replace('^v', '') }}"
status_is_ready: "{{ 'True' in (status_node.status | default({})).conditions | default([]) | selectattr('type', 'eq', 'Ready') | map(attribute='status') }}"
status_marks: "{{ (status_node.metadata | default({})).annotations | default({}) }}"
status_cordon: "{{ 'cordoned by ' ~ status_marks['kplay.dev/cordon-owner'] | default('an operator') if (status_node.spec | default({})).unschedulable | default(false) else '' }}"
status_seen: "{{ (status_certificate | default({})).certificates | default([]) }}"
status_days: "{{ status_seen | map(attribute='days_left') | min if status_seen else 0 }}"

status_wanted_etcd: "{{ etcd_version | default(status_etcd_version) | regex_replace(versions_pattern, '\\1\\2') }}"
status_wanted_kube: "{{ kube_version | default('') | regex_replace('^v', '') }}"
status_kube_newest: "{{ status_api_version or status_kubelet_version }}"
# What a Kubernetes cluster that kplay has set up lacks of the current defaults. None of it is a fault.
status_lacks: >-
  {{ [] if status_is_adopted or not groups['masters'] | default([]) else
  ([] if kube_upstream else status_defaults_2) + ([] if kube_etcd_scheme == 'https' else ['TLS for etcd']) }}
status_defaults_2:
  - upstream's images and release files, pinned by a lock file
  - containerd 2 and the systemd cgroup driver
  - etcd on the cluster address only
  - unicast VRRP
  - control plane nodes with their taint and role label
status_row:
  - "{{ inventory_hostname }}"
  - "{{ status_etcd_version ~ (' leader' if status_leads else '') if status_etcd_version else '-' if not status_is_member else 'down' if status_is_heard else '?' }}"
  - "{{ status_api_version or ('-' if not status_is_master else 'down' if status_is_heard else '?') }}"
  - "{{ status_kubelet_version or '-' }}"
  - "{{ [('Ready' if status_is_ready else 'NotReady') if status_node else '-', status_cordon] | select | join(', ') }}"
  - "{{ '-' if not status_seen else status_days ~ ' days' if status_days | int >= 0 else 'expired' }}"
