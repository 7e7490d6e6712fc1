# Installs the packages of the programs in host_missing.
- name: Check that the host has apt or dnf
  assert:
    that: host_package_manager != 'none'
    fail_msg: "{{ inventory_hostname }} lacks {{ host_missing | join(', ') }} and has neither apt nor dnf. Install the programs there, then run again."
    quiet: true

# A fresh host has no package lists yet, so its package manager cannot predict anything.
- name: Report the programs that would be installed
  debug:
    msg: would install {{ host_missing | join(', ') }} with {{ host_package_manager }}
  changed_when: true
  when: ansible_check_mode

- name: Install packages with {{ host_package_manager }}
  include_tasks: install-{{ host_package_manager }}.yml
  vars:
    host_package_of: "{{ dict(host_missing | zip(host_missing)) | combine(host_package_names[host_package_manager], runtime_packages) }}"
    host_packages: "{{ host_missing | map('extract', host_package_of) | flatten | unique | list }}"
  when: not ansible_check_mode

# Debian enables the service, which would start at boot with whatever is in /etc/keepalived.
- name: Disable the keepalived service of the new package
  command: systemctl disable keepalived.service
  guard: none
  when: "'keepalived' in host_missing"

- name: Check that the packages provide the programs
  shell: |
    PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin
    for program in {{ host_missing | map('quote') | join(' ') }}; do
      command -v "$program" >/dev/null && continue
      echo "$program is still missing after its package was installed. Set the package that has it: runtime_packages: {$program: PACKAGE}" >&2
      exit 1
    done
  guard: none
  changed_when: false
