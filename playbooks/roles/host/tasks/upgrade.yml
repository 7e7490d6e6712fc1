# Upgrades the packages in host_upgrades, held or not. Run list-upgrades.yml first. The caller holds the permits for whatever restarts.
- name: Upgrade packages with apt
  apt:
    name: "{{ host_upgrades }}"
    state: latest
    only_upgrade: true
    allow_change_held_packages: true
  environment: "{{ host_package_environment }}"
  when: host_package_manager == 'apt'

- name: Upgrade packages with dnf
  command:
    argv: "{{ ['dnf', '-y', '--setopt=disable_excludes=main', 'upgrade'] + host_upgrades }}"
  environment: "{{ host_package_environment }}"
  when: host_package_manager == 'dnf'
