# Pools, the file system and users: the inventory's, and ceph_storage_pools and ceph_storage_users. ceph_current tells of all of them afterwards, with keys.
- name: keep what is in Ceph
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  block:
    - name: ask Ceph what it has
      import_tasks: query.yml

    - name: know what is to be done
      set_fact:
        ceph_due: "{{ lookup('template', 'pending-commands.j2').splitlines() | map('trim') | select | list }}"

    - name: name what Ceph is told
      debug:
        var: ceph_due
      changed_when: ansible_check_mode
      when: ceph_due != []

    - name: make pools, file system and users
      command:
        cmd: "{{ ceph_shell }}"
        stdin: "{{ ceph_due | join('\n') }}"
      when: ceph_due != []

    - name: ask again
      import_tasks: query.yml
      when: ceph_due != []
