- name: Validate the Ceph settings and disks
  import_tasks: validate.yml

# Cluster hosts already have a container runtime.
- name: Install Docker on the Ceph host
  include_role:
    name: runtime
  when: group_names | intersect(['etcds', 'masters', 'nodes']) == []

- name: Pull the Ceph image
  include_role:
    name: component
    tasks_from: docker-image
  vars:
    component_image: "{{ ceph_image }}"

- name: Create Ceph's directories
  file:
    path: "{{ item }}"
    state: directory
    mode: '0700'
  loop: ["{{ ceph_dir }}", "{{ ceph_data }}"]

- name: Clear the marker of an abandoned Ceph removal
  file:
    path: "{{ ceph_data }}/leaving"
    state: absent
  when: ceph_local.is_leaving

- name: Install the kplay-ceph command
  template:
    src: kplay-ceph.j2
    dest: "{{ ceph_tool }}"
    mode: '0755'

- name: Bootstrap Ceph with one monitor
  when: ceph_existing_monitors == []
  block:
    - name: Bootstrap the Ceph cluster
      command:
        cmd: "{{ ceph_shell }} found {{ ceph_name }} {{ node_address }}"
        stdin: "{{ lookup('file', 'make.sh') }}"
        creates: "{{ ceph_data }}/mon"
      when: inventory_hostname == ceph_monitors[0]

    - name: Discover the new Ceph cluster
      include_tasks: discover.yml

- name: Write ceph.conf
  template:
    src: ceph.conf.j2
    dest: "{{ ceph_dir }}/ceph.conf"
    mode: '0644'

- name: Distribute the Ceph admin keyring
  when: ceph_admin_host != ''
  no_log: true
  block:
    - name: Read the Ceph admin keyring
      slurp:
        src: "{{ ceph_data }}/admin.keyring"
      delegate_to: "{{ ceph_admin_host }}"
      run_once: true
      register: ceph_admin

    - name: Write the Ceph admin keyring
      copy:
        content: "{{ ceph_admin.content | b64decode }}"
        dest: "{{ ceph_data }}/admin.keyring"
        mode: '0600'
      diff: false

# This is the order in which Ceph must be upgraded.
- name: Reconcile the Ceph daemons
  include_tasks: daemons.yml
  loop: [mon, mgr, osd, mds]
  loop_control:
    loop_var: ceph_kind

- name: Check that all Ceph daemons are up
  include_tasks: await.yml
  vars:
    ceph_state: up
    ceph_awaited: "{{ ceph_local.made | reject('match', 'osd') | list + ceph_osds | list }}"

- name: Remove the OSDs whose disks are missing or no longer listed
  include_tasks: remove-osd.yml
  loop: "{{ ceph_local.made | select('match', 'osd') | reject('in', ceph_osds) | list }}"
  loop_control:
    loop_var: ceph_daemon
