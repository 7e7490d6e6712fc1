etcd_is_upstream: "{{ kube_defaults | default(1) | int >= 2 }}"
# Image tags may have a leading v and a build suffix (3.5.16-0).
etcd_wanted: "{{ etcd_version | regex_replace('^v|(?<=[0-9])[-+](?!alpha|beta|rc).*$', '') }}"
# The versions of the members that are up, and whether any of them differs from the target.
etcd_running: "{{ etcd_membership.members | default([]) | map(attribute='version') | select | list }}"
etcd_version_differs: "{{ etcd_running | difference([etcd_wanted]) | length > 0 }}"
# Restart the member even if its configuration is unchanged.
etcd_force_restart: false
# A member's name is its inventory name. Peers reach it at its node_address.
etcd_members: "{{ groups['etcds'] }}"
etcd_peer_addresses: >-
  {% for host in etcd_members %}{{ hostvars[host].node_address | default(hostvars[host].ansible_host) | default(host) }} {% endfor %}
etcd_initial_cluster: >-
  {% for address in etcd_peer_addresses.split() %}{{ etcd_members[loop.index0] }}={{ etcd_scheme }}://{{ address }}:2380{{ '' if loop.last else ',' }}{% endfor %}
# The member that tasks/membership.yml changes, and its peer address.
etcd_name: "{{ inventory_hostname }}"
etcd_peer_host: "{{ etcd_address }}"
# The host has data, but is not a member.
etcd_is_stale: "{{ etcd_member_data.stat.exists and inventory_hostname not in etcd_membership.members | map(attribute='name') }}"
# Hosts that tasks/find-healthy-member.yml skips.
etcd_excluded_hosts: []
etcd_cluster_name: "{{ cluster_pki_name | default(kube_cluster) | default(inventory_file | default('etcd') | basename) }}"
etcd_scheme: "{{ 'https' if etcd_tls | bool else 'http' }}"
# An etcd in a user's pod is in another network namespace, and is skipped.
etcd_pod_programs: >-
  sh -c 'for pid in $(pidof etcd); do [ ! /proc/$pid/ns/net -ef /proc/self/ns/net ] || exec /proc/$pid/root/usr/local/bin/$0 "$@"; done; exit 1'{{ ' ' }}
etcd_tools: >-
  {{ '/opt/kplay/' ~ etcd_image | basename ~ '/usr/local/bin/' if etcd_is_upstream and etcd_variant == 'binary'
  else {'adopted': etcd_tool_pod, 'foreign': etcd_programs}[etcd_variant] | default(etcd_tool_docker) }}
etcd_tool_docker: >-
  docker run --rm --net=none -v {{ etcd_data_dir | dirname }}:{{ etcd_data_dir | dirname }} -v {{ etcd_backup_dir }}:{{ etcd_backup_dir }} {{ etcd_image }} /usr/local/bin/
etcd_tool_pod: >-
  ctr --namespace k8s.io run --rm --mount type=bind,src={{ etcd_data_dir | dirname }},dst={{ etcd_data_dir | dirname }},options=rbind:rw
  --mount type=bind,src={{ etcd_backup_dir }},dst={{ etcd_backup_dir }},options=rbind:rw {{ etcd_image }} etcd-tool-{{ now(fmt='%H%M%S%f') }} /usr/local/bin/
# Whether tasks/membership.yml fails if the member does not respond.
etcd_membership_required: true
# Earlier versions saved snapshots inside kplay's installation. A restore still finds them there.
etcd_backup_legacy: "{{ playbook_dir }}/backups"
# The restored data until the member starts with it, and the marker that names the snapshot until the restore has finished.
etcd_restored_dir: "{{ etcd_data_dir }}.restored"
etcd_restore_marker: "{{ etcd_data_dir }}.restoring"
