- name: Look for the prerequisites of a CephFS mount
  guard: none
  shell: |
    for program in docker {{ '' if kube_upstream else 'chattr' }}; do command -v $program >/dev/null || echo $program; done
    [ -c /dev/fuse ] || echo /dev/fuse
  register: storage_missing_tools
  changed_when: false
  check_mode: false

- name: Check that the host can mount CephFS
  assert:
    that: storage_missing_tools.stdout == ''
    fail_msg: >-
      {{ inventory_hostname }} cannot mount CephFS without {{ storage_missing_tools.stdout_lines | join(', ') }}. Install what is missing
      (site.yaml installs Docker), then run again
    quiet: true

- name: Create the nodes' Ceph users
  import_tasks: users.yml

- name: Prepare the CephFS mount point
  import_tasks: mountpoint.yml

- name: Mount CephFS
  include_tasks: mount.yml
  when: storage_login != ''

- name: Remove the out-of-service taint from a fenced node
  k8s_taint:
    name: "{{ node_name }}"
    taints: ["{{ storage_taint }}"]
    state: absent
  delegate_to: "{{ cluster_master }}"
  when: storage_is_fenced and storage_login != ''
