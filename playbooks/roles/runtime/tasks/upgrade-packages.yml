# Whoever includes this has the permits for it: Docker may be restarted, and all containers with it.
- name: Upgrade the outdated packages
  include_role:
    name: host
    tasks_from: upgrade
  vars:
    host_upgrades: "{{ runtime_outdated }}"

# dpkg takes a package that it upgrades off hold.
- name: Hold the container runtime's packages again
  include_tasks: hold-packages.yml
  when: runtime_hold | bool

- name: Check whether the upgrade needs a reboot
  include_tasks: find-updates.yml
  when: not ansible_check_mode
