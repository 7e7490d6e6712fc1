- name: Validate the Ceph settings against the existing cluster
  assert:
    that: ceph_problems == []
    fail_msg: "{{ ceph_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    ceph_problems: >-
      {{ {
      'hosts': ceph_hosts,
      'play_hosts': ansible_play_hosts,
      'states': ceph_host_states,
      'existing_monitors': ceph_existing_monitors,
      'admin_host': ceph_admin_host,
      'admin_keyring': ceph_data ~ '/admin.keyring',
      'version': ceph_version,
      'is_version_chosen': not kube_upstream or 'ceph_version' in hostvars[inventory_hostname] or 'ceph' in artifact_versions,
      'monitors': ceph_monitors,
      'managers': ceph_managers,
      'disks': ceph_hosts | map('extract', hostvars) | map(attribute='ceph_devices', default=[])
      | zip(ceph_hosts | map('extract', hostvars) | map(attribute='ceph_files', default={})) | list,
      'copies': ceph_copies,
      'pools': ceph_pools,
      'users': ceph_users | list,
      'osd_memory_bytes': ceph_osd_memory | human_to_bytes,
      } | kplay.cluster.ceph_problems }}
  run_once: true

- name: Validate the host's ceph_devices and ceph_files
  assert:
    that: ceph_disk_problems == []
    fail_msg: "{{ ceph_disk_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    ceph_disk_problems: >-
      {{ {'ceph_devices': ceph_devices, 'ceph_files': ceph_files} | kplay.cluster.setting_problems }}

- name: Check that the host has enough memory for Ceph
  assert:
    that: ceph_required_bytes | int <= ceph_local.memory_kib * 1024
    fail_msg: >-
      {{ inventory_hostname }} has too little memory: {{ ceph_paths | length }} OSDs of {{ ceph_osd_memory }} and 1G for the other daemons
      exceed its {{ ceph_local.memory_kib // 1024 }}M. Lower ceph_osd_memory, or use fewer disks. Nothing was changed
    quiet: true
  vars:
    ceph_required_bytes: "{{ ceph_paths | length * (ceph_osd_memory | human_to_bytes) + '1G' | human_to_bytes }}"

- name: Inspect the disks for new OSDs
  import_tasks: inspect-disks.yml

- name: Check that the disks for new OSDs are empty
  assert:
    that: ceph_unusable_disks == []
    fail_msg: >-
      {{ ceph_unusable_disks | join(', ') }}. Only empty devices and new files can become OSDs: correct ceph_devices or ceph_files, or wipe
      the disk. Nothing was changed
    quiet: true
  vars:
    ceph_unusable_disks: "{{ ceph_disks | selectattr('objection', 'defined') | map(attribute='objection') | list }}"
