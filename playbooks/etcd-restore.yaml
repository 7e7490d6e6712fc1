# etcd lost its quorum for good, or its data is to be turned back: all members begin anew with one snapshot.
#   kplay run etcd-restore.yaml                        says what there is to restore
#   kplay run etcd-restore.yaml -e snapshot=etcd-….db  or a member that has the data: -e snapshot=h3
- name: see what there is
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: see what can be restored
      include_role:
        name: etcd
        tasks_from: list-snapshots

    - name: refuse to guess
      assert:
        that: snapshot | default('') != ''
        fail_msg: "which one? All that was written after it is lost. -e snapshot=… names one of these. {{ etcd_choices | join('; ') or 'There is none' }}"
      run_once: true

    - name: refuse to begin another one in the middle
      assert:
        that: etcd_interrupted_restore in ['', snapshot]
        fail_msg: "{{ etcd_interrupted_restore }} is being restored, and that was cut off: end it first, with -e snapshot={{ etcd_interrupted_restore }}"
      run_once: true

    - name: Check that the snapshot exists
      include_role:
        name: etcd
        tasks_from: check-snapshot
      vars:
        etcd_chosen: "{{ snapshot }}"
      when: etcd_interrupted_restore == ''

# Hosts that were installed anew have nothing yet.
- name: have what a member needs
  hosts: etcds
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: runtime
      when: kube_pattern | default('') != 'adopted'
    - role: pki
      when: groups['masters'] | default([]) | length > 0

- name: prepare, beside what runs
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: prepare
      when: etcd_interrupted_restore == ''
      block:
        - name: have the image
          include_role:
            name: etcd
            tasks_from: pull

        - name: have the snapshot
          include_role:
            name: etcd
            tasks_from: distribute-snapshot
          vars:
            etcd_chosen: "{{ snapshot }}"

        - name: make the new data
          include_role:
            name: etcd
            tasks_from: restore-data
          vars:
            etcd_chosen: "{{ snapshot }}"

# One that serves on would show what is turned back, and let others act on it.
- name: end all API servers
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: nobody has a quorum to lose
      guard: none
      block:
        - name: end the API server
          include_role:
            name: component
            tasks_from: remove
          vars:
            component_name: kube-apiserver
            component_pattern: none

- name: begin anew
  hosts: etcds
  any_errors_fatal: true
  tasks:
    - name: all members at once
      guard: none
      block:
        - name: begin with the new data
          include_role:
            name: etcd
            tasks_from: start-restored

        - name: remember which cluster it is now
          include_role:
            name: etcd
            tasks_from: record-cluster-id

# They would go on with what they have seen, of which some never was.
- name: have those that remember the old data begin anew, too
  hosts: masters:nodes
  gather_facts: false
  tasks:
    - name: end them, and whoever runs them starts them again
      include_role:
        name: component
        tasks_from: terminate
      vars:
        component_processes: [kube-controller-manager, kube-scheduler, kubelet, kube-proxy, flanneld]

- import_playbook: k8s.yaml
  when: groups['masters'] | default([]) | length > 0

- name: know that it is done
  hosts: etcds
  gather_facts: false
  tasks:
    - name: forget that it was under way
      include_role:
        name: etcd
        tasks_from: finish-restore
