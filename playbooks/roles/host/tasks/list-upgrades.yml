# Sets host_upgradable.stdout_lines to the packages that have a newer version, including held ones.
- name: Find the package manager
  import_tasks: packages.yml
  vars:
    host_programs: []

- name: Update apt's package lists
  apt:
    update_cache: true
  environment: "{{ host_package_environment }}"
  changed_when: false
  check_mode: false
  when: host_package_manager == 'apt'

# A list that cannot be read must fail the task: an empty one would mean that the host is up to date.
- name: List the packages that have a newer version
  shell: |
    set -e
    {% if host_package_manager == 'apt' %}
    list=$(LC_ALL=C apt-get -s --ignore-hold -o Debug::NoLocking=true dist-upgrade)
    echo "$list" | sed -n 's/^Inst \([^ ]*\) \[.*/\1/p'
    {% elif host_package_manager == 'dnf' %}
    list=$(dnf -q --refresh --setopt=disable_excludes=main --setopt='*.skip_if_unavailable=False' repoquery --upgrades --queryformat '%{name}\n')
    echo "$list" | sed '/^$/d' | sort -u
    {% else %}
    echo 'Cannot list upgrades: the host has neither apt nor dnf. Upgrade it with its own tools, between drain.yaml and uncordon.yaml.' >&2
    exit 1
    {% endif %}
  environment: "{{ host_package_environment }}"
  guard: none
  register: host_upgradable
  changed_when: false
  check_mode: false
