ceph_hosts: "{{ groups['cephs'] | default([]) }}"
# Not Ceph's default paths, which another Ceph installation may use.
ceph_dir: /etc/kplay-ceph
ceph_data: /var/lib/kplay-ceph
ceph_unpacked: /opt/kplay-ceph
ceph_tool: /usr/local/sbin/kplay-ceph
# Runs its standard input as a script in Ceph's image.
ceph_shell: "{{ ceph_tool }} sh -es --"
ceph_pattern: "{{ kube_pattern if kube_pattern in ['docker', 'systemd-docker'] else 'systemd' }}"
# The name of a metadata server must not start with a digit.
ceph_name: "{{ node_name | regex_replace('^(?=[0-9])', 'host-') }}"
# ceph_state in the words of task names.
ceph_goal: "{{ 'safe to stop' if ceph_state == 'spare' else ceph_state }}"

# Derived from discover.yml.
ceph_local: "{{ ceph_host_states[inventory_hostname] }}"
ceph_fsids: "{{ ceph_host_states.values() | map(attribute='fsids') | flatten | unique | list }}"
ceph_existing_monitors: "{{ ceph_host_states | dict2items | selectattr('value.made', 'contains', 'mon') | map(attribute='key') | list }}"
ceph_admin_host: >-
  {{ ceph_host_states | dict2items | selectattr('value.has_key') | selectattr('value.made') | map(attribute='key') | first | default('') }}
ceph_addresses: >-
  {% for host in ceph_hosts if host in ceph_monitors + ceph_existing_monitors -%}
  {{ '' if loop.first else ',' }}{{ hostvars[host].node_address | default(hostvars[host].ansible_host | default(host)) }}
  {%- endfor %}

# Derived from inspect-disks.yml.
ceph_paths: "{{ ceph_devices + ceph_files | list }}"
ceph_disks: "{{ ceph_disk_probe.stdout_lines | map('from_yaml') | list }}"
ceph_osds: "{{ ceph_disks | selectattr('osd', 'defined') | items2dict(key_name='osd', value_name='path') }}"

ceph_settings: "{{ ceph_default_settings | combine(ceph_config) }}"
ceph_default_settings:
  auth_allow_insecure_global_id_reclaim: false
  log_to_file: false
  mon_cluster_log_to_file: false
  mon_allow_pool_size_one: true
  mgr_initial_modules: iostat
  osd_memory_target: "{{ ceph_osd_memory | human_to_bytes }}"
