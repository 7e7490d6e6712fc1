# Checks that the members can change to etcd_version. Running members report their version; that of a stopped member is
# read from its container or unit.
- name: Get the image of each unresponsive etcd member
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

- name: Check that third-party etcd units keep their version
  assert:
    that: etcd_variant != 'foreign' or etcd_running | difference([etcd_wanted]) | length == 0
    fail_msg: >-
      etcd runs {{ etcd_running | unique | join(', ') }} under units that another installer wrote, and kplay does not upgrade those.
      Upgrade one member at a time with that installer, then set etcd_version in the inventory. Nothing was changed.
  run_once: true
  any_errors_fatal: true

- name: Check etcd_version against the upgrade policy
  include_role:
    name: versions
    tasks_from: check-upgrade
  vars:
    versions_component: etcd
    versions_wanted: "{{ etcd_version }}"
    versions_running: "{{ etcd_running + etcd_unresponsive }}"
    versions_subject: >-
      {{ 'etcd runs ' ~ versions_running | unique | join(', ') ~ ' and cannot change to' if versions_running
      else 'a new etcd cluster cannot run' }} {{ etcd_version }}
    # An image whose tag is not a version is ignored, so that the run can repair that member.
    etcd_unresponsive: >-
      {{ etcd_installed_images.results | default([]) | selectattr('stdout_lines', 'defined') | map(attribute='stdout_lines') | flatten
      | kplay.cluster.image_versions }}
