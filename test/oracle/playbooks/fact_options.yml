# Options of setup, gather_facts and package.
# differs: ^package on one .*: cache_update(d|_time):
- name: Options
  hosts: one
  gather_facts: false
  tasks:
    - copy: {dest: '{{ scratch }}/own.fact', content: '{"a": 1}'}
    - setup: {fact_path: '{{ scratch }}', gather_subset: ['!all', '!min', local], gather_timeout: 5}
    - debug: {var: ansible_local}
    - gather_facts: {parallel: true, gather_subset: ['!all', '!min']}
    - package: {name: kp-no-such-package, state: absent}
