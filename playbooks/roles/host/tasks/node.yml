- name: Inspect kernel modules, sysctls, swap and the network manager
  guard: none
  shell: "{{ lookup('template', 'probe.sh.j2') }}"
  register: host_probe
  changed_when: false
  check_mode: false

- name: Correct what the inspection found
  vars:
    host_findings: "{{ host_probe.stdout_lines | map('split', ' ') | list }}"
  block:
    - name: Create the directories for kernel settings
      file:
        path: "{{ item.1 }}"
        state: directory
        mode: '0755'
      loop: "{{ host_findings | selectattr(0, 'eq', 'directory') | list }}"

    - name: Load kernel modules at boot
      copy:
        dest: /etc/modules-load.d/kplay.conf
        content: "# Written by kplay.\n{{ host_modules | join('\n') }}\n"
        mode: '0644'

    # The last file in alphabetical order wins, and hardening guides turn forwarding off in files with any number.
    - name: Set sysctls at boot
      copy:
        dest: /etc/sysctl.d/zz-kplay.conf
        content: "# Written by kplay.\n{{ host_sysctls | join(' = 1\n') }} = 1\n"
        mode: '0644'

    - name: Correct the files that would override the sysctls
      command:
        argv: [sed, -E, -i, --follow-symlinks, 's#{{ host_sysctl_conflict }}#\11#', "{{ item.1 }}"]
      loop: "{{ host_findings | selectattr(0, 'eq', 'conflict') | list }}"

    - name: Load the missing kernel modules
      include_tasks: modules.yml
      vars:
        host_unloaded: "{{ host_findings | selectattr(0, 'eq', 'module') | map('last') | list }}"
      when: host_unloaded | length > 0

    - name: Set sysctls now
      shell: echo 1 >/proc/sys/{{ item.1 | replace('.', '/') }}
      loop: "{{ host_findings | selectattr(0, 'eq', 'sysctl') | list }}"

    - name: Disable swap
      include_tasks: swap.yml
      when: host_probe.stdout is search('(?m)^swap')

    - name: Configure NetworkManager
      include_tasks: network-manager.yml
      when: "'network NetworkManager' in host_probe.stdout_lines"
