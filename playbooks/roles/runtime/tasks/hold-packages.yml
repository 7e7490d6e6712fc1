# An upgrade of these stops Docker, and with it every container of the host: unattended-upgrades, dnf-automatic or `apt: upgrade=dist` would do that to
# all control plane nodes at once, without a guard. Whatever their source, they own the programs that run containers. Release files have no package.
- name: Find the container runtime's packages that are not held
  guard: none
  shell: |
    if [ -s /var/lib/dpkg/status ]; then
      packages=$(dpkg-query -S '*bin/dockerd' '*bin/containerd' '*bin/runc' 2>/dev/null | sed -n 's/^\([a-z0-9.+-]*\):.*/\1/p' | sort -u)
      [ -z "$packages" ] || dpkg-query -W -f '${db:Status-Want} ${Package}\n' $packages | sed -n 's/^install //p'
    elif command -v dnf >/dev/null; then
      excluded=" $(sed -En '/^\[main\]/,/^\[/ s/^exclude(pkgs)?[[:space:]]*=//p' /etc/dnf/dnf.conf 2>/dev/null | tr ',\t\n' '   ') "
      for program in /usr/bin/dockerd /usr/bin/containerd /usr/bin/runc; do
        package=$(rpm -qf --queryformat '%{NAME}' $program 2>/dev/null) || continue
        case $excluded in *" $package "*) ;; *) echo "$package" ;; esac
      done | sort -u
    fi
  register: runtime_unheld
  changed_when: false
  check_mode: false

# dpkg: what `apt-mark hold` does, after it has read all package lists. dnf: excludepkgs needs no plugin, unlike versionlock, in dnf 4 and 5.
- name: Hold the container runtime's packages
  shell: |
    set -e
    packages={{ runtime_unheld.stdout_lines | join(' ') | quote }} file=/etc/dnf/dnf.conf
    if [ -s /var/lib/dpkg/status ]; then
      printf '%s hold\n' $packages | dpkg --set-selections
      exit
    fi
    grep -qs '^\[main\]' $file || printf '\n[main]\n' >>$file
    if sed -n '/^\[main\]/,/^\[/p' $file | grep -Eq '^exclude(pkgs)?[[:space:]]*='; then
      sed -Ei --follow-symlinks "/^\[main\]/,/^\[/ s/^exclude(pkgs)?[[:space:]]*=[[:space:]]*/&$packages /" $file
    else
      sed -i --follow-symlinks "/^\[main\]/a excludepkgs=$packages" $file
    fi
  when: runtime_unheld.stdout_lines | length > 0

# A host that has a guard's permit may be here before the others.
- name: Report the packages that are now held
  debug:
    msg: >-
      held from now on, since an upgrade of them restarts all containers of a host: {{ runtime_held | join(', ') }}. The package manager and automatic
      upgrades leave them alone; patch.yaml upgrades them one host at a time
  run_once: true
  when: runtime_held | length > 0
  vars:
    runtime_held: "{{ runtime_held_there.split() | unique | sort }}"
    runtime_held_there: "{% for host in ansible_play_hosts %}{{ (hostvars[host].runtime_unheld | default({})).stdout | default('') }} {% endfor %}"
