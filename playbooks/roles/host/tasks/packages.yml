# Installs the packages of the programs in host_programs that the host lacks. Installed programs are kept, whatever their source.
- name: Find the missing programs
  guard: none
  shell: |
    PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin
    {{ host_find_package_manager }}
    for program in {{ host_wanted | map('quote') | join(' ') }}; do command -v "$program" >/dev/null || echo "$program"; done
  vars:
    # runtime_packages may add programs to those that come with Docker.
    host_wanted: "{{ (host_programs + (runtime_packages | list if 'dockerd' in host_programs else [])) | unique }}"
  register: host_programs_probe
  changed_when: false
  check_mode: false

- name: Install the missing programs
  include_tasks: install.yml
  vars:
    host_missing: "{{ host_programs_probe.stdout_lines[1:] }}"
  when: host_missing | length > 0
