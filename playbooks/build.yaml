# A commit becomes an image in the registry, if its tests pass: docs/guides/platform/delivery.md.
#   kplay run build.yaml -e app=shop -e source=/srv/git/shop.git [-e revision=main] [-e version=1.4]
- name: have a host to build on
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: refuse to build nowhere
      assert:
        that: groups['builders'] | default([]) | intersect(ansible_play_hosts) | length > 0
        fail_msg: the inventory must have a host with Docker in [builders]
        quiet: true
      run_once: true

- name: build
  hosts: builders
  gather_facts: false
  any_errors_fatal: true
  run_once: true
  guard: none
  roles:
    - build
