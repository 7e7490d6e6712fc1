- name: Check that the run includes all storage hosts
  assert:
    that: storage_missing == []
    fail_msg: >-
      Storage must be removed from all hosts at once, but this run leaves out {{ storage_missing | join(', ') }}. Run again without
      --limit, when all hosts are reachable. Nothing was changed
    quiet: true
  vars:
    storage_missing: "{{ (ceph_hosts + groups['masters'] + groups['nodes'] | default([])) | difference(ansible_play_hosts) }}"
  run_once: true

- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

- name: Find the installed StorageClasses
  import_tasks: storage-classes.yml

- name: Check that no volume uses the StorageClasses
  include_tasks: check-no-claims.yml
  vars:
    storage_classes: "{{ storage_existing_classes | union(['cephfs']) }}"

# An external Ceph cluster keeps its data.
- name: Check that Ceph is safe to erase
  when: ceph_host_states.values() | map(attribute='made') | flatten | select('match', 'osd') | list != []
  block:
    - name: Determine the cluster name
      include_role:
        name: pki
        tasks_from: cluster-name

    - name: List the data stored in Ceph
      guard: none
      command:
        cmd: env DISK=/dev/fuse {{ ceph_shell }}
        stdin: "{{ lookup('file', 'data.sh') }}"
      delegate_to: "{{ ceph_admin_host or ceph_hosts[0] }}"
      run_once: true
      register: storage_data
      changed_when: false
      failed_when: false
      check_mode: false

    # After an interrupted removal, no daemon may be left to query.
    - name: Check that Ceph is empty or that erasing it is confirmed
      assert:
        that: >-
          erase | default('') == kube_cluster
          or storage_data.stdout == '' and (storage_data.rc == 0 or ceph_host_states.values() | selectattr('is_leaving') | list != [])
        fail_msg: >-
          {{ 'Ceph still stores data: ' ~ storage_data.stdout_lines | join(', ') if storage_data.stdout else 'Cannot list the data in Ceph'
          }}. To erase all of it, pass -e erase={{ kube_cluster }}. Nothing was changed
        quiet: true
      run_once: true
