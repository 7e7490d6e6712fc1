# Loads host_unloaded: the modules whose feature the kernel lacks.
- name: Install modprobe
  include_tasks: packages.yml
  vars:
    host_programs: [modprobe]

# RHEL 10 has br_netfilter and the modules of iptables in a package of their own. A newer kernel that waits for a reboot needs it too.
- name: Find the kernels that lack kernel-modules-extra
  guard: none
  shell: |
    PATH=$PATH:/usr/sbin:/sbin
    for kernel in $({ uname -r; ls -t /lib/modules/*/vmlinuz 2>/dev/null | head -n 1 | cut -d / -f 4; } | sort -u); do
      [ ! -e "/lib/modules/$kernel/modules.dep" ] || modinfo -k "$kernel" br_netfilter xt_conntrack >/dev/null 2>&1 || echo "kernel-modules-extra-$kernel"
    done
  register: host_extra_modules
  changed_when: false
  check_mode: false
  when: host_package_manager == 'dnf'

- name: Install kernel-modules-extra
  command:
    argv: "{{ ['dnf', '-y', '--setopt=install_weak_deps=False', 'install'] + host_extra_modules.stdout_lines }}"
  environment: "{{ host_package_environment }}"
  when: host_extra_modules.stdout_lines | default([]) | length > 0

- name: Load kernel modules now
  shell: |
    PATH=$PATH:/usr/sbin:/sbin
    modprobe {{ item }} && {{ host_modules[item] }} && exit
    echo "Cannot load the kernel module {{ item }} for Linux $(uname -r). If the kernel was upgraded, reboot the host. If /etc/modprobe.d" \
      "disables the module, allow it. If the host is a container, load the module on its machine." >&2
    exit 1
  loop: "{{ host_unloaded }}"
