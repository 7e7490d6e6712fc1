# May the members go to etcd_version? Those that run say what they are; of one that is silent, its container or its unit knows.
- name: see what the silent ones would run
  guard: none
  shell: |
    docker inspect --format {{ '{{.Config.Image}}' | quote }} etcd 2>/dev/null ||
      grep -soE '/etcd:[^ /]+' /etc/systemd/system/etcd.service || :
  delegate_to: "{{ item }}"
  loop: "{{ etcd_members }}"
  run_once: true
  register: etcd_installed_images
  changed_when: false
  check_mode: false
  ignore_unreachable: true
  when: etcd_running | length < etcd_members | length

- name: leave the version of somebody else's unit to them
  assert:
    that: etcd_variant != 'foreign' or etcd_running | difference([etcd_wanted]) | length == 0
    fail_msg: >-
      etcd runs {{ etcd_running | unique | join(', ') }} under units that somebody else wrote, and kplay does not change what they run: upgrade one member at a time as it was
      installed, then say so in the inventory (etcd_version). Nothing was changed
  run_once: true
  any_errors_fatal: true

- name: refuse a version that the cluster cannot go to
  include_role:
    name: versions
    tasks_from: step
  vars:
    versions_component: etcd
    versions_wanted: "{{ etcd_version }}"
    versions_running: "{{ etcd_running + etcd_unresponsive }}"
    versions_subject: >-
      {{ 'the cluster is at minor version ' ~ (versions_running | map('split', '.') | map(attribute=1) | map('int') | min) ~ ' (its members run '
      ~ versions_running | unique | join(', ') ~ ') and' if versions_running else 'a new cluster' }} cannot go to {{ etcd_version }}
    # What is called by no version may be anything, and is there to be repaired.
    etcd_unresponsive: >-
      {{ etcd_installed_images.results | default([]) | selectattr('stdout_lines', 'defined') | map(attribute='stdout_lines') | flatten
      | map('regex_replace', '^.*:v?', '') | select('match', '[0-9]+[.][0-9]+[.][0-9]+') | list }}
