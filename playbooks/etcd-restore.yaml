# Restores all etcd members from one snapshot, after a permanent loss of quorum or to return to earlier data.
#   kplay run etcd-restore.yaml                        lists what can be restored
#   kplay run etcd-restore.yaml -e snapshot=etcd-….db  or the current data of a member: -e snapshot=h3
- name: Select the snapshot
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: List the snapshots that can be restored
      include_role:
        name: etcd
        tasks_from: list-snapshots

    - name: Check that a snapshot is specified
      assert:
        that: snapshot | default('') != ''
        fail_msg: >-
          Specify what to restore with -e snapshot=NAME. Everything written after that snapshot is lost. Available: {{
          etcd_choices | join('; ') or 'none' }}
      run_once: true

    - name: Check that no other restore was interrupted
      assert:
        that: etcd_interrupted_restore in ['', snapshot]
        fail_msg: >-
          The restore of {{ etcd_interrupted_restore }} was interrupted. Finish it first with -e snapshot={{ etcd_interrupted_restore }}
      run_once: true

    - name: Check that the snapshot exists
      include_role:
        name: etcd
        tasks_from: check-snapshot
      vars:
        etcd_chosen: "{{ snapshot }}"
      when: etcd_interrupted_restore == ''

# A reinstalled host has no container runtime and no certificates.
- name: Prepare the etcd hosts
  hosts: etcds
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: runtime
      when: kube_pattern | default('') != 'adopted'
    - role: pki
      when: groups['masters'] | default([]) | length > 0

- name: Prepare the restored data
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: Prepare the restored data beside the current data
      when: etcd_interrupted_restore == ''
      block:
        - name: Pull the etcd image
          include_role:
            name: etcd
            tasks_from: pull

        - name: Copy the snapshot to every etcd member
          include_role:
            name: etcd
            tasks_from: distribute-snapshot
          vars:
            etcd_chosen: "{{ snapshot }}"

        - name: Restore the snapshot into a new data directory
          include_role:
            name: etcd
            tasks_from: restore-data
          vars:
            etcd_chosen: "{{ snapshot }}"

# A running API server would serve cached objects that the restore discards, and clients would act on them.
- name: Stop the API servers
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Stop all API servers at once
      guard: none
      block:
        - name: Stop the API server
          include_role:
            name: component
            tasks_from: remove
          vars:
            component_name: kube-apiserver
            component_pattern: none

- name: Restore etcd
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: Restart all etcd members at once
      guard: none
      block:
        - name: Start the etcd member with the restored data
          include_role:
            name: etcd
            tasks_from: start-restored

        - name: Record the new etcd cluster ID
          include_role:
            name: etcd
            tasks_from: record-cluster-id

# These components cache objects that the restored data may not contain.
- name: Restart the API clients
  hosts: masters:nodes
  gather_facts: false
  tasks:
    - name: Restart the components that cache API objects
      include_role:
        name: component
        tasks_from: terminate
      vars:
        component_processes: [kube-controller-manager, kube-scheduler, kubelet, kube-proxy, flanneld, cilium-agent, cilium-operator-generic]

- import_playbook: k8s.yaml
  when: groups['masters'] | default([]) | length > 0

- name: Finish the restore
  hosts: etcds
  gather_facts: false
  tasks:
    - name: Mark the restore as finished
      include_role:
        name: etcd
        tasks_from: finish-restore
