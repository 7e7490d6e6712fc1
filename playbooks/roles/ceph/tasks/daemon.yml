- name: Run ceph-{{ ceph_daemon }}
  include_role:
    name: component
  vars:
    ceph_daemon_dir: "{{ ceph_data }}/{{ ceph_daemon }}"
    ceph_disk: "{{ ceph_osds[ceph_daemon] | default('') }}"
    component_name: ceph-{{ ceph_daemon }}
    component_pattern: "{{ ceph_pattern }}"
    component_unpacked: "{{ ceph_unpacked }}"
    component_image: "{{ ceph_image }}"
    component_privileged: "{{ ceph_disk in ceph_devices }}"
    component_reads: ["{{ ceph_dir }}"]
    component_writes: "{{ [ceph_daemon_dir, '/dev' if ceph_disk in ceph_devices else ceph_disk] | select | list }}"
    component_stop_seconds: 60
    # Excludes the monitors' addresses: a running daemon learns of new monitors without a restart.
    component_config: "{{ ceph_settings | dictsort | map('join', '=') | join(' ') }}"
    component_command:
      # A unit is limited to 1024 open files, and each client uses one.
      - /bin/sh
      - -c
      - ulimit -n $(ulimit -Hn) && exec "$0" "$@"
      - ceph-{{ ceph_kind }}
      - --foreground
      - --id={{ ceph_daemon[4:] or ceph_name }}
      - --conf={{ ceph_dir }}/ceph.conf
      - --{{ ceph_kind }}-data={{ ceph_daemon_dir }}
      - --keyring={{ ceph_daemon_dir }}/keyring
      - --run-dir={{ ceph_daemon_dir }}
      - --admin-socket={{ ceph_daemon_dir }}/socket
      - --public-addr={{ node_address }}
      - --crush-location=root=default host={{ ceph_name }}
