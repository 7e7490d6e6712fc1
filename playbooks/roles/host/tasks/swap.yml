- name: Comment out swap in /etc/fstab
  command:
    argv: [sed, -E, -i, --follow-symlinks, '/{{ host_fstab_swap }}/s/^/# Disabled by kplay: /', /etc/fstab]
  when: "'swap fstab' in host_probe.stdout_lines"

- name: Disable the units that enable swap at boot
  command: systemctl disable {{ item | quote }}
  loop: "{{ host_findings | selectattr(0, 'eq', 'swap-unit') | map('last') | unique | list }}"

# Generators add swap that no file lists: GPT swap partitions, and zram.
- name: Mask swap.target
  command: systemctl mask swap.target
  when: "'swap target' in host_probe.stdout_lines"

- name: Turn swap off now
  shell: |
    PATH=$PATH:/usr/sbin:/sbin
    systemctl daemon-reload && swapoff -a && exit
    echo "Cannot turn swap off. If the host lacks the memory for what is swapped out, reboot it: swap is disabled at boot." >&2
    exit 1
  when: "'swap active' in host_probe.stdout_lines"
