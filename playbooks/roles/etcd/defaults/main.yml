# Which version; the inventory says so (`[etcds:vars] etcd_version=…`).
etcd_image: "{{ kube_upstream_images.etcd if etcd_is_upstream else registry ~ '/root/etcd:' ~ etcd_version }}"
etcd_is_upstream: "{{ kube_defaults | default(1) | int >= 2 }}"
# Tags of images are written with a v or without, and some end with what their build was (3.5.16-0).
etcd_wanted: "{{ etcd_version | regex_replace('^v|(?<=[0-9])[-+](?!alpha|beta|rc).*$', '') }}"
# What the members said that they run, those that are up; is it something else than what is asked for?
etcd_running: "{{ etcd_membership.members | default([]) | map(attribute='version') | select | list }}"
etcd_version_differs: "{{ etcd_running | difference([etcd_wanted]) | length > 0 }}"
# How many members pull at once; 0 is all of them.
etcd_pulls_at_once: 1
# How the member runs: `docker` (docker run --restart=always), `systemd` (a unit whose ExecStart is docker run), `binary` (a unit, and no
# container), `adopted` (a pod that somebody else wrote) or `foreign` (their unit; then etcd_programs says where its programs are). Unset, it is as the cluster's kube_pattern.
etcd_variant: "{{ {'systemd-docker': 'systemd', 'systemd': 'binary', 'static-pods': 'binary', 'self-hosted': 'binary', 'adopted': 'adopted'}[kube_pattern | default('docker')] | default('docker') }}"
# Started anew though nothing differs.
etcd_force_restart: false
# The address that clients and peers are given: that of etcd_interface where it is set, else the host's cluster address. Where that is a DNS name, the
# address of node_interface, of eth0 or of the default route.
etcd_interface: ''
etcd_address: >-
  {%- set own = hostvars[inventory_hostname] -%}
  {%- set address = node_address | default(inventory_hostname) -%}
  {%- if etcd_interface -%} {{ own['ansible_' ~ etcd_interface | replace('-', '_')].ipv4.address }}
  {%- elif address is ansible.utils.ipv4_address -%} {{ address }}
  {%- else -%} {{ own['ansible_' ~ (node_interface or 'eth0') | replace('-', '_')].ipv4.address | default(own.ansible_default_ipv4.address) }}
  {%- endif -%}
# A member is called by its inventory name, everywhere. Its peers reach it at its cluster address.
etcd_members: "{{ groups['etcds'] }}"
etcd_peer_addresses: >-
  {% for host in etcd_members %}{{ hostvars[host].node_address | default(hostvars[host].ansible_host) | default(host) }} {% endfor %}
etcd_initial_cluster: >-
  {% for address in etcd_peer_addresses.split() %}{{ etcd_members[loop.index0] }}={{ etcd_scheme }}://{{ address }}:2380{{ '' if loop.last else ',' }}{% endfor %}
# Whom tasks_from: ask is about, and where the others reach it.
etcd_name: "{{ inventory_hostname }}"
etcd_peer_host: "{{ etcd_address }}"
# Whether data of a host that is no member may be moved away when it joins.
etcd_replace_data: false
etcd_is_stale: "{{ etcd_member_data.stat.exists and inventory_hostname not in etcd_membership.members | map(attribute='name') }}"
# Members that tasks_from: source does not ask.
etcd_excluded_hosts: []
etcd_data_dir: /var/etcd/data
etcd_cluster_token: etcd-cluster
# On the controller, beside the authorities: which cluster was founded.
etcd_record: "{{ pki_dir | default((inventory_dir | default(playbook_dir)) ~ '/pki/' ~ etcd_cluster_name) }}/etcd.cluster_id"
etcd_cluster_name: "{{ cluster_pki_name | default(kube_cluster) | default(inventory_file | default('etcd') | basename) }}"
# TLS among members and for clients, with certificates that the role pki made; off, it is the case study's plain HTTP.
etcd_tls: "{{ etcd_is_upstream }}"
etcd_scheme: "{{ 'https' if etcd_tls | bool else 'http' }}"
etcd_pki: /etc/kubernetes/pki/etcd
etcd_credentials: --cacert {{ etcd_pki }}/ca.crt --cert {{ etcd_pki }}/healthcheck-client.crt --key {{ etcd_pki }}/healthcheck-client.key
# Where programs of the member's own version are.
etcd_programs: "{{ {'binary': '/opt/kplay/etcd/usr/local/bin/', 'adopted': etcd_pod_programs}[etcd_variant] | default('docker exec etcd ') }}"
# An etcd in a user's pod is in another network namespace.
etcd_pod_programs: >-
  sh -c 'for pid in $(pidof etcd); do [ ! /proc/$pid/ns/net -ef /proc/self/ns/net ] || exec /proc/$pid/root/usr/local/bin/$0 "$@"; done; exit 1'{{ ' ' }}
etcdctl: "{{ etcd_programs }}etcdctl --endpoints {{ etcd_scheme }}://127.0.0.1:2379{{ ' ' ~ etcd_credentials if etcd_tls | bool else '' }}"
# Programs that read and write files, also where no member runs. etcd 3.6 moved them from etcdctl to etcdutl.
etcd_tool: "{{ etcd_tools }}{{ 'etcdutl' if etcd_wanted is version('3.6', '>=') else 'etcdctl' }}"
etcd_tools: >-
  {{ '/opt/kplay/' ~ etcd_image | basename ~ '/usr/local/bin/' if etcd_is_upstream and etcd_variant == 'binary'
  else {'adopted': etcd_tool_pod, 'foreign': etcd_programs}[etcd_variant] | default(etcd_tool_docker) }}
etcd_tool_docker: >-
  docker run --rm --net=none -v {{ etcd_data_dir | dirname }}:{{ etcd_data_dir | dirname }} -v {{ etcd_backup_dir }}:{{ etcd_backup_dir }} {{ etcd_image }} /usr/local/bin/
etcd_tool_pod: >-
  ctr --namespace k8s.io run --rm --mount type=bind,src={{ etcd_data_dir | dirname }},dst={{ etcd_data_dir | dirname }},options=rbind:rw
  --mount type=bind,src={{ etcd_backup_dir }},dst={{ etcd_backup_dir }},options=rbind:rw {{ etcd_image }} etcd-tool-{{ now(fmt='%H%M%S%f') }} /usr/local/bin/
# How long a member may take to become healthy: tries of a second each.
etcd_health_tries: 60
# Seconds by which a founder's clock may differ from the controller's; asking takes some of them.
etcd_max_clock_skew: 5
# Is a member that does not say who the members are a failure?
etcd_membership_required: true
# Consent to an empty cluster where one lost the data of all members.
etcd_anew: false
# Snapshots on the member. On the controller they are in etcd_backup_to (role cluster).
etcd_backup_dir: /var/etcd/backup
# Where snapshots used to go: inside kplay's installation, for its own runbooks. A restore still finds them there.
etcd_backup_legacy: "{{ playbook_dir }}/backups"
# Of how many snapshots a restore tells on each member.
etcd_shown: 5
# What a member that is restored begins with, until it does; and what is being restored, on each member until all of it is done.
etcd_restored_dir: "{{ etcd_data_dir }}.restored"
etcd_restore_marker: "{{ etcd_data_dir }}.restoring"
# Two runs at the same time must not share one.
etcd_snapshot_name: "etcd-{{ now(utc=true, fmt='%Y%m%dT%H%M%S.%f') }}-{{ inventory_hostname }}.db"
