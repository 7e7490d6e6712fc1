- name: pull the image of the client
  docker_image:
    name: "{{ storage_client_image }}"
    source: pull

- name: make a folder for the client
  file:
    path: "{{ kube_cephfs_dir }}"
    state: directory
    mode: '0700'

- name: write what the client reads
  template:
    src: client.conf.j2
    dest: "{{ kube_cephfs_dir }}/ceph.conf"
    mode: '0644'

- name: write the client's key
  copy:
    content: "[client.{{ storage_user }}]\nkey = {{ storage_key }}\n"
    dest: "{{ kube_cephfs_dir }}/keyring"
    mode: '0600'
  no_log: true
  diff: false

- name: write what keeps CephFS mounted
  copy:
    src: mount.sh
    dest: "{{ kube_cephfs_dir }}/mount.sh"
    mode: '0644'

- name: see whether CephFS is mounted
  guard: none
  command: grep -q " {{ kube_cephfs }} fuse.ceph-fuse " /proc/mounts
  register: storage_mounted
  changed_when: false
  failed_when: storage_mounted.rc > 1
  check_mode: false

- name: mount where nothing is taken down by it
  include_tasks: client.yml
  when: storage_mounted.rc != 0

- name: only look
  check_mode: true
  when: storage_mounted.rc == 0
  block:
    - name: check the client; what the next tasks call changed waits for its turn
      include_tasks: client.yml

# With the host's name as the item no two hosts are in there together.
- name: mount anew, one host at a time
  include_tasks: remount.yml
  loop: ["{{ inventory_hostname }}"]
  loop_control:
    loop_var: storage_remount_host
  when: not ansible_check_mode and (storage_mounted.rc == 0 and component_run is changed or storage_cordon_owner == 'platform-storage.yaml')
  vars:
    cordon_owner: platform-storage.yaml
    storage_cordon_owner: "{{ storage_node.resources[0].metadata.annotations['kplay.dev/cordon-owner'] | default('') }}"

- name: see that it answers
  import_tasks: wait-for-mount.yml
