- name: refuse to remove a part of it
  assert:
    that: storage_missing == []
    fail_msg: storage is removed from all hosts or none, and this run lacks {{ storage_missing | join(', ') }}. Nothing was changed
    quiet: true
  vars:
    storage_missing: "{{ (ceph_hosts + groups['masters'] + groups['nodes'] | default([])) | difference(ansible_play_hosts) }}"
  run_once: true

- name: find the API
  include_role:
    name: cluster
    tasks_from: api

- name: see which classes it serves
  import_tasks: storage-classes.yml

- name: refuse to take volumes from their claims
  include_tasks: check-no-claims.yml
  vars:
    storage_classes: "{{ storage_existing_classes | union(['cephfs']) }}"

# Somebody else's Ceph keeps what is on it.
- name: refuse to erase data that nobody named
  when: ceph_host_states.values() | map(attribute='made') | flatten | select('match', 'osd') | list != []
  block:
    - name: know what the cluster is called
      include_role:
        name: pki
        tasks_from: cluster-name

    - name: see what lies on Ceph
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

    # A removal that was cut off has left nobody to ask.
    - name: refuse while data lie on it
      assert:
        that: >-
          erase | default('') == kube_cluster
          or storage_data.stdout == '' and (storage_data.rc == 0 or ceph_host_states.values() | selectattr('is_leaving') | list != [])
        fail_msg: >-
          {{ 'data lie on Ceph: ' ~ storage_data.stdout_lines | join(', ') if storage_data.stdout else 'Ceph does not say what lies on it' }}.
          If all of it is to be gone: -e erase={{ kube_cluster }}. Nothing was changed
        quiet: true
      run_once: true
