- name: refuse a Ceph that cannot be
  assert:
    that: ceph_objections | trim == ''
    fail_msg: "{{ ceph_objections.strip().splitlines() | map('trim') | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    ceph_objections: "{{ lookup('template', 'objections.j2') }}"
  run_once: true

- name: refuse disks that are not told right
  assert:
    that:
      - ceph_devices is not string and ceph_devices is not mapping and ceph_files is mapping
      - ceph_devices | reject('match', '/dev/[\\w/.:+@-]+$') | list == []
      - ceph_files | reject('match', '/(?!dev/)[\\w/.-]+$') | list == []
      - ceph_files.values() | map('string') | reject('match', '[1-9][0-9]*[GT]$') | list == []
    fail_msg: "ceph_devices is a list such as [/dev/sdb], and ceph_files has paths with sizes in G or T, {/srv/osd: 20G}. Nothing was changed"
    quiet: true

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
