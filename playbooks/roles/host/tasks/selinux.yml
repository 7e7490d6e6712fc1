- name: Check whether SELinux enforces, now or at boot
  guard: none
  shell: |
    ! grep -qs 1 /sys/fs/selinux/enforce || echo now
    ! grep -Eiqs '^[[:space:]]*SELINUX="?enforcing' /etc/selinux/config || echo boot
  register: host_enforcing
  changed_when: false
  check_mode: false

- name: Set SELinux to permissive at boot
  replace:
    path: /etc/selinux/config
    regexp: (?i)^[ \t]*SELINUX="?enforcing"?
    replace: SELINUX=permissive
  when: "'boot' in host_enforcing.stdout_lines"

- name: Set SELinux to permissive now
  shell: echo 0 >/sys/fs/selinux/enforce
  when: "'now' in host_enforcing.stdout_lines"
