# The inventory sets the version (`[etcds:vars] etcd_version=…`).
etcd_image: "{{ kube_upstream_images.etcd if etcd_is_upstream else registry ~ '/root/etcd:' ~ etcd_version }}"
# How many members pull at a time; 0 is all of them.
etcd_pulls_at_once: 1
# How the member runs: `docker` (docker run --restart=always), `systemd` (docker run under a unit), `binary` (a unit
# without a container), `adopted` (another installer's static pod) or `foreign` (another installer's unit, with its
# programs in etcd_programs). The default follows kube_pattern.
etcd_variant: "{{ {'systemd-docker': 'systemd', 'systemd': 'binary', 'static-pods': 'binary', 'self-hosted': 'binary', 'adopted': 'adopted'}[kube_pattern | default('docker')] | default('docker') }}"
# The address that is advertised to clients and peers: that of etcd_interface if it is set, else node_address. If node_address is a DNS
# name, the address of node_interface, of eth0 or of the default route.
etcd_interface: ''
etcd_address: >-
  {%- set own = hostvars[inventory_hostname] -%}
  {%- set address = node_address | default(inventory_hostname) -%}
  {%- if etcd_interface -%} {{ own['ansible_' ~ etcd_interface | replace('-', '_')].ipv4.address }}
  {%- elif address is ansible.utils.ipv4_address -%} {{ address }}
  {%- else -%} {{ own['ansible_' ~ (node_interface or 'eth0') | replace('-', '_')].ipv4.address | default(own.ansible_default_ipv4.address) }}
  {%- endif -%}
etcd_data_dir: /var/etcd/data
etcd_cluster_token: etcd-cluster
# The file on the controller, beside the CAs, that records the cluster ID.
etcd_record: "{{ pki_dir | default((inventory_dir | default(playbook_dir)) ~ '/pki/' ~ etcd_cluster_name) }}/etcd.cluster_id"
# TLS between members and for clients, with certificates from the role pki. Otherwise etcd serves plain HTTP.
etcd_tls: "{{ etcd_is_upstream }}"
etcd_pki: /etc/kubernetes/pki/etcd
# The prefix that runs the programs of the member's own version.
etcd_programs: "{{ {'binary': '/opt/kplay/etcd/usr/local/bin/', 'adopted': etcd_pod_programs}[etcd_variant] | default('docker exec etcd ') }}"
# How many health checks, a second apart, a member gets to become healthy.
etcd_health_tries: 60
# Seconds by which a member's clock may differ from the controller's at bootstrap.
etcd_max_clock_skew: 5
# Confirms bootstrapping an empty cluster after all members have lost their data.
etcd_anew: false
# The directory on the members for snapshots. On the controller they are in etcd_backup_to (role cluster).
etcd_backup_dir: /var/etcd/backup
# How many snapshots of each member etcd-restore.yaml lists.
etcd_shown: 5
# The name must be unique across concurrent runs.
etcd_snapshot_name: "etcd-{{ now(utc=true, fmt='%Y%m%dT%H%M%S.%f') }}-{{ inventory_hostname }}.db"
etcd_credentials: --cacert {{ etcd_pki }}/ca.crt --cert {{ etcd_pki }}/healthcheck-client.crt --key {{ etcd_pki }}/healthcheck-client.key
etcdctl: "{{ etcd_programs }}etcdctl --endpoints {{ etcd_scheme }}://127.0.0.1:2379{{ ' ' ~ etcd_credentials if etcd_tls | bool else '' }}"
# The program for snapshot files, which also works without a running member. etcd 3.6 moved these commands from etcdctl to etcdutl.
etcd_tool: "{{ etcd_tools }}{{ 'etcdutl' if etcd_wanted | kplay.cluster.supports('etcdutl') else 'etcdctl' }}"
# etcd-defrag.yaml defragments a member if this much of its database is free space, both in percent and in MiB.
etcd_defrag_percent: 50
etcd_defrag_min_mb: 100
