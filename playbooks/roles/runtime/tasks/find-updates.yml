# Sets runtime_outdated to the packages that have a newer version, including held ones, and runtime_needs_reboot if a reboot is due, as
# when the running kernel is not the newest.
- name: Find the packages that have a newer version
  include_role:
    name: host
    tasks_from: list-upgrades

# The names of RPM kernels do not sort by age (427.el9 is older than 427.13.1.el9_4), and the one installed last is the one that boots.
- name: Check whether a reboot is due
  guard: none
  shell: |
    if running=$(rpm -qf "/lib/modules/$(uname -r)/vmlinuz" 2>/dev/null); then
      newest=$(rpm -q --last "${running%-*-*}" | sed -n '1s/ .*//p')
    else
      running=/boot/vmlinuz-$(uname -r) newest=$(ls -v /boot/vmlinuz-* 2>/dev/null | tail -n 1)
    fi
    if [ -e /run/reboot-required ] || { [ -n "$newest" ] && [ "$newest" != "$running" ]; }; then echo due; fi
  register: runtime_boot
  changed_when: false
  check_mode: false

- name: Record the pending upgrades and reboot
  set_fact:
    runtime_outdated: "{{ host_upgradable.stdout_lines }}"
    runtime_needs_reboot: "{{ runtime_boot.stdout == 'due' }}"
