- name: look before anything is changed
  import_tasks: validate.yml

# Hosts of a cluster have it from there.
- name: run Docker
  include_role:
    name: runtime
  when: group_names | intersect(['etcds', 'masters', 'nodes']) == []

- name: pull the image of Ceph
  docker_image:
    name: "{{ ceph_image }}"
    source: pull

- name: make the folders of Ceph
  file:
    path: "{{ item }}"
    state: directory
    mode: '0700'
  loop: ["{{ ceph_dir }}", "{{ ceph_data }}"]

- name: forget a removal that was given up
  file:
    path: "{{ ceph_data }}/leaving"
    state: absent
  when: ceph_local.is_leaving

- name: have the programs of Ceph at hand
  template:
    src: kplay-ceph.j2
    dest: "{{ ceph_tool }}"
    mode: '0755'

- name: begin with one monitor
  when: ceph_existing_monitors == []
  block:
    - name: found Ceph
      command:
        cmd: "{{ ceph_shell }} found {{ ceph_name }} {{ node_address }}"
        stdin: "{{ lookup('file', 'make.sh') }}"
        creates: "{{ ceph_data }}/mon"
      when: inventory_hostname == ceph_monitors[0]

    - name: look again
      include_tasks: discover.yml

- name: write what Ceph reads
  template:
    src: ceph.conf.j2
    dest: "{{ ceph_dir }}/ceph.conf"
    mode: '0644'

- name: hand the administrator's key on
  when: ceph_admin_host != ''
  no_log: true
  block:
    - name: read the administrator's key
      slurp:
        src: "{{ ceph_data }}/admin.keyring"
      delegate_to: "{{ ceph_admin_host }}"
      run_once: true
      register: ceph_admin

    - name: write the administrator's key
      copy:
        content: "{{ ceph_admin.content | b64decode }}"
        dest: "{{ ceph_data }}/admin.keyring"
        mode: '0600'
      diff: false

# In the order in which Ceph is upgraded.
- name: run the daemons
  include_tasks: daemons.yml
  loop: [mon, mgr, osd, mds]
  loop_control:
    loop_var: ceph_kind

- name: see that all of them work
  include_tasks: await.yml
  vars:
    ceph_state: up
    ceph_awaited: "{{ ceph_local.made | reject('match', 'osd') | list + ceph_osds | list }}"

- name: give up OSDs whose disks are gone, or no longer named
  include_tasks: remove-osd.yml
  loop: "{{ ceph_local.made | select('match', 'osd') | reject('in', ceph_osds) | list }}"
  loop_control:
    loop_var: ceph_daemon
