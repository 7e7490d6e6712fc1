# For a new node. If platform.yaml has not run yet, there is nothing to mount.
- name: Find the installed StorageClasses
  import_tasks: storage-classes.yml

- name: Set up CephFS on the new node
  guard: none
  when: storage_existing_classes != []
  block:
    - name: Validate the storage settings
      include_tasks: validate.yml

    - name: Mount CephFS on the new node
      include_tasks: node.yml
