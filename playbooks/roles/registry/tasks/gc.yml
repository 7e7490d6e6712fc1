# A layer that is pushed while the collector looks belongs to no image yet, and would be swept: so all registries refuse pushes first.
- name: look at the inventory
  import_tasks: validate.yml

- name: have all hosts
  import_tasks: require-all-hosts.yml

- name: look
  import_tasks: inspect.yml

- name: refuse registries that are not as the inventory says
  assert:
    that: ('store ' ~ registry_store in registry_facts) == (inventory_hostname in registry_hosts)
    fail_msg: "[registries] or the store has changed: run platform.yaml first. Nothing was changed"
    quiet: true

- name: see what is in use
  include_tasks: images-in-use.yml
  when: registry_keep | length > 0

# Of two runs the later one takes over, and only that one opens the registries again.
- name: name this run
  set_fact:
    registry_gc_lock: "# {{ now(utc=true).isoformat() }} {{ 1000000 | random }}"
  run_once: true

- name: collect
  when: inventory_hostname in registry_hosts
  block:
    - name: close
      include_tasks: block-pushes.yml
      when: not ansible_check_mode

    - name: sweep
      include_tasks: sweep.yml
      when: inventory_hostname == registry_hosts[0]
  always:
    - name: open
      include_tasks: allow-pushes.yml
      when: not ansible_check_mode
