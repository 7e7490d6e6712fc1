- name: see what a mount needs
  guard: none
  shell: |
    for program in docker chattr; do command -v $program >/dev/null || echo $program; done
    [ -c /dev/fuse ] || echo /dev/fuse
  register: storage_missing_tools
  changed_when: false
  check_mode: false

- name: refuse a host that lacks it
  assert:
    that: storage_missing_tools.stdout == ''
    fail_msg: "{{ inventory_hostname }} cannot mount CephFS without {{ storage_missing_tools.stdout_lines | join(', ') }}"
    quiet: true

- name: let the nodes in
  import_tasks: users.yml

- name: have a place for CephFS
  import_tasks: mountpoint.yml

- name: mount CephFS
  include_tasks: mount.yml
  when: storage_login != ''

- name: give a fenced node back
  k8s_taint:
    name: "{{ node_name }}"
    taints: ["{{ storage_taint }}"]
    state: absent
  delegate_to: "{{ cluster_master }}"
  when: storage_is_fenced and storage_login != ''
