# Runs Ceph on the hosts of [cephs] or uses an external Ceph, mounts CephFS on all nodes, and provides StorageClasses.
# See docs/guides/platform/storage.md. An unreachable host drops out in the first play, and the run continues without it.
- name: Find the storage hosts
  hosts: all
  gather_facts: false
  roles:
    - platform
  tasks:
    - name: Select the hosts that take part in storage
      when: "'storage' in platform_managed_parts and group_names | intersect(['cephs', 'masters', 'nodes']) != []"
      block:
        - name: Check that the storage host is reachable
          ping:

        - name: Record that the host takes part in storage
          set_fact:
            storage_participates: true

- name: Configure storage
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  roles:
    - platform
  tasks:
    # No guard is needed: no cluster component is stopped, and a Ceph daemon is stopped only after Ceph's ok-to-stop check.
    - name: Install or remove storage
      guard: none
      when: storage_participates is defined
      block:
        - name: Validate the storage settings
          include_role:
            name: storage
            tasks_from: validate

        - name: Install Ceph
          include_role:
            name: ceph
          when: kube_storage and 'cephs' in group_names

        - name: Provide persistent volumes to the cluster
          include_role:
            name: storage
          when: kube_storage and group_names | intersect(['masters', 'nodes']) != []

        - name: Remove storage from the cluster
          include_role:
            name: storage
            tasks_from: absent
          when: not kube_storage
