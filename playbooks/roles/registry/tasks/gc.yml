# A layer that is pushed during collection belongs to no image yet and would be deleted. So all registries block pushes first.
- name: Validate the registry settings
  import_tasks: validate.yml

- name: Require all registry hosts and clients
  import_tasks: require-all-hosts.yml

- name: Inspect the registry
  import_tasks: inspect.yml

- name: Check that the registry matches the inventory
  assert:
    that: ('store ' ~ registry_store in registry_facts) == (inventory_hostname in registry_hosts)
    fail_msg: >-
      [registries] or the storage backend has changed since the registry was installed. Run platform.yaml first. Nothing was changed
    quiet: true

- name: Find the images in use
  include_tasks: images-in-use.yml
  when: registry_keep | length > 0

# A later run takes the lock over, and only that run allows pushes again.
- name: Generate the garbage collection lock
  set_fact:
    registry_gc_lock: "# {{ now(utc=true).isoformat() }} {{ 1000000 | random }}"
  run_once: true

- name: Collect garbage while pushes are blocked
  when: inventory_hostname in registry_hosts
  block:
    - name: Make the registry read-only
      include_tasks: block-pushes.yml
      when: not ansible_check_mode

    - name: Delete old images and unreferenced layers
      include_tasks: sweep.yml
      when: inventory_hostname == registry_hosts[0]
  always:
    - name: Make the registry writable again
      include_tasks: allow-pushes.yml
      when: not ansible_check_mode
