# The caller holds the permits: the upgrade may restart Docker and all containers.
- name: Upgrade the outdated packages
  include_role:
    name: host
    tasks_from: upgrade
  vars:
    host_upgrades: "{{ runtime_outdated }}"

# dpkg releases the hold on a package that it upgrades.
- name: Hold the container runtime's packages again
  include_tasks: hold-packages.yml
  when: runtime_hold | bool

- name: Check whether the upgrade needs a reboot
  include_tasks: find-updates.yml
  when: not ansible_check_mode
