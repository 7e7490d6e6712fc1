# Builds a commit into an image and pushes it to the registry if its tests pass. See docs/guides/platform/delivery.md.
#   kplay run build.yaml -e app=shop -e source=/srv/git/shop.git [-e revision=main] [-e version=1.4]
- name: Find a build host
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the inventory has a build host
      assert:
        that: groups['builders'] | default([]) | intersect(ansible_play_hosts) | length > 0
        fail_msg: No build host is available. Add a host with Docker to [builders] in the inventory, and do not exclude it with --limit
        quiet: true
      run_once: true

- name: Build the image
  hosts: builders
  gather_facts: false
  any_errors_fatal: true
  run_once: true
  guard: none
  roles:
    - build
