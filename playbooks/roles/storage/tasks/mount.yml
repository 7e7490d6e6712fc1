- name: Pull the CephFS client image
  include_role:
    name: component
    tasks_from: docker-image
  vars:
    component_image: "{{ storage_client_image }}"

- name: Create the CephFS client directory
  file:
    path: "{{ kube_cephfs_dir }}"
    state: directory
    mode: '0700'

- name: Write the CephFS client configuration
  template:
    src: client.conf.j2
    dest: "{{ kube_cephfs_dir }}/ceph.conf"
    mode: '0644'

- name: Write the CephFS client keyring
  copy:
    content: "[client.{{ storage_user }}]\nkey = {{ storage_key }}\n"
    dest: "{{ kube_cephfs_dir }}/keyring"
    mode: '0600'
  no_log: true
  diff: false

- name: Install the CephFS mount script
  copy:
    src: mount.sh
    dest: "{{ kube_cephfs_dir }}/mount.sh"
    mode: '0644'

- name: Check whether CephFS is mounted
  guard: none
  command: grep -q " {{ kube_cephfs }} fuse.ceph-fuse " /proc/mounts
  register: storage_mounted
  changed_when: false
  failed_when: storage_mounted.rc > 1
  check_mode: false

- name: Start the CephFS client if CephFS is not mounted
  include_tasks: client.yml
  when: storage_mounted.rc != 0

- name: Check the CephFS client for drift in check mode
  check_mode: true
  when: storage_mounted.rc == 0
  block:
    - name: Check whether the CephFS client needs a restart (the changes below are applied later)
      include_tasks: client.yml

# The host's name is the loop item, so that only one host at a time runs the included tasks.
- name: Remount CephFS one host at a time
  include_tasks: remount.yml
  loop: ["{{ inventory_hostname }}"]
  loop_control:
    loop_var: storage_remount_host
  when: >-
    not ansible_check_mode and (storage_mounted.rc == 0 and storage_is_outdated or storage_cordon_owner == 'platform-storage.yaml')
  vars:
    # Skipped if the client has no unit.
    storage_is_outdated: "{{ component_run is changed or component_run is skipped }}"
    cordon_owner: platform-storage.yaml
    storage_cordon_owner: "{{ storage_node.resources[0].metadata.annotations['kplay.dev/cordon-owner'] | default('') }}"

- name: Verify the CephFS mount
  import_tasks: wait-for-mount.yml
