# Upgrading these packages stops Docker and every container of the host. unattended-upgrades, dnf-automatic or `apt: upgrade=dist` would do
# that on all control plane nodes at once, without a guard. The packages are found by the programs that they own, whatever their source.
# Release files have no package.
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

# dpkg: the same as `apt-mark hold`, without reading all package lists. dnf: unlike versionlock, excludepkgs needs no plugin in dnf 4 or 5.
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

# A host that holds a guard's permit may get here before the others.
- name: Report the packages that are now held
  debug:
    msg: >-
      These packages are held from now on, because upgrading them restarts all containers of a host: {{ runtime_held | join(', ') }}. The
      package manager and automatic upgrades skip them; patch.yaml upgrades them one host at a time.
  run_once: true
  when: runtime_held | length > 0
  vars:
    runtime_held: "{{ runtime_held_there.split() | unique | sort }}"
    runtime_held_there: "{% for host in ansible_play_hosts %}{{ (hostvars[host].runtime_unheld | default({})).stdout | default('') }} {% endfor %}"
