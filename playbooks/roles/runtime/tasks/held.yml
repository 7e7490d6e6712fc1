# An upgrade of these stops Docker, and with it every container of the host: unattended-upgrades or `apt: upgrade=dist` would do that to all masters at
# once, and ask nobody. Whoever made them, they own the programs that run containers.
- name: see which packages could do that
  shell: |
    command -v apt-mark >/dev/null || exit 0
    packages=$(dpkg-query -S '*bin/dockerd' '*bin/containerd' '*bin/runc' 2>/dev/null | sed -n 's/^\([a-z0-9.+-]*\):.*/\1/p' | sort -u)
    [ -z "$packages" ] || dpkg-query -W -f '${db:Status-Want} ${Package}\n' $packages | sed -n 's/^install //p'
  register: runtime_loose
  changed_when: false
  check_mode: false

# What `apt-mark hold` does, after it has read all lists of packages.
- name: hold them
  command:
    cmd: dpkg --set-selections
    stdin: "{{ runtime_loose.stdout | regex_replace('(?m)$', ' hold') }}"
  when: runtime_loose.stdout_lines | length > 0

# A host that has a guard's permit may be here before the others.
- name: say what is held
  debug:
    msg: >-
      held from now on, since an upgrade of them restarts all containers of a host: {{ runtime_held | join(', ') }}. apt and unattended-upgrades leave them
      alone; upgrade them one host at a time
  run_once: true
  when: runtime_held | length > 0
  vars:
    runtime_held: "{{ runtime_held_there.split() | unique | sort }}"
    runtime_held_there: "{% for host in ansible_play_hosts %}{{ (hostvars[host].runtime_loose | default({})).stdout | default('') }} {% endfor %}"
