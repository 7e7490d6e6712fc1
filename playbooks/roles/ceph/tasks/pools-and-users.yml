# Creates the file system, the inventory's pools and users, and ceph_storage_pools and ceph_storage_users. Afterwards ceph_current_users
# has the users' keys.
- name: Reconcile Ceph's pools, file system and users
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  block:
    - name: Query the current state of Ceph
      import_tasks: query.yml

    - name: Compute the pending Ceph commands
      set_fact:
        ceph_due: "{{ lookup('template', 'pending-commands.j2').splitlines() | map('trim') | select | list }}"

    - name: Print the pending Ceph commands
      debug:
        var: ceph_due
      changed_when: ansible_check_mode
      when: ceph_due != []

    - name: Create Ceph's pools, file system and users
      command:
        cmd: "{{ ceph_shell }}"
        stdin: "{{ ceph_due | join('\n') }}"
      when: ceph_due != []

    - name: Query the new state of Ceph
      import_tasks: query.yml
      when: ceph_due != []
