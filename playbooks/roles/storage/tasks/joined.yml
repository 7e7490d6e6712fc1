# For a new node. Where platform.yaml has not run yet, there is nothing to mount.
- name: see which classes are served
  import_tasks: storage-classes.yml

- name: have CephFS
  guard: none
  when: storage_existing_classes != []
  block:
    - name: look first
      include_tasks: validate.yml

    - name: mount it
      include_tasks: node.yml
