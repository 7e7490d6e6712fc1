# Ceph on the hosts of [cephs], or one that is there; CephFS on masters and nodes; claims. docs/guides/platform/storage.md
# A host that does not answer drops out here, and the others are kept without it.
- name: see who takes part in storage
  hosts: all
  gather_facts: false
  roles:
    - platform
  tasks:
    - name: take part
      when: "'storage' in platform_managed_parts and group_names | intersect(['cephs', 'masters', 'nodes']) != []"
      block:
        - name: reach the host
          ping:

        - name: know that it does
          set_fact:
            storage_participates: true

- name: storage
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  roles:
    - platform
  tasks:
    # No part of the cluster is taken down, and Ceph is asked what it can spare.
    - name: keep it, or remove it
      guard: none
      when: storage_participates is defined
      block:
        - name: look before anything is changed
          include_role:
            name: storage
            tasks_from: validate

        - name: run Ceph
          include_role:
            name: ceph
          when: kube_storage and 'cephs' in group_names

        - name: give the cluster volumes
          include_role:
            name: storage
          when: kube_storage and group_names | intersect(['masters', 'nodes']) != []

        - name: remove storage
          include_role:
            name: storage
            tasks_from: absent
          when: not kube_storage
