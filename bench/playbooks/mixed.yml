# Packages, a service, facts, registers, commands, includes, loops and handlers: a workload that gains less from look-ahead.
- name: A service from end to end
  hosts: all
  vars:
    root: /srv/kplay-bench
    service: ledger
    http_port: 8480
    workers: '{{ [2, ansible_processor_vcpus] | max }}'
    peers: [10.0.0.1, 10.0.0.2, 10.0.0.3]
  handlers:
    - name: Rebuild
      shell: cat etc/parts/*.conf >all.conf
      args: { chdir: '{{ root }}' }
      notify: Count
    - name: Count
      shell: wc -l <all.conf >count
      args: { chdir: '{{ root }}' }
    - name: Restart
      systemd: { name: kplay-bench, state: restarted, daemon_reload: true }
  tasks:
    - name: Packages
      package: { name: [ca-certificates, curl, openssl], state: present }
    - name: Directories
      file: { path: '{{ root }}/{{ item }}', state: directory, mode: '0755' }
      loop: [etc, etc/parts, etc/conf.d, lib, log]
    - name: Kernel
      command: uname -r
      register: kernel
      changed_when: false
    - name: Remember it
      set_fact:
        series: "{{ kernel.stdout.split('.')[:2] | join('.') }}"
    - name: What this host is
      copy:
        content: |
          {{ ansible_distribution }} {{ ansible_distribution_major_version }} {{ ansible_architecture }}
          {{ series }}
        dest: '{{ root }}/etc/platform'
        mode: '0644'
    - name: Only on Debian
      copy: { content: "apt\n", dest: '{{ root }}/etc/packager', mode: '0644' }
      when: ansible_os_family == 'Debian'
    - name: Only elsewhere
      copy: { content: "dnf\n", dest: '{{ root }}/etc/packager', mode: '0644' }
      when: ansible_os_family != 'Debian'
    - name: Parts
      include_tasks: tasks/part.yml
      loop: [network, storage, limits]
      loop_control: { loop_var: part }
    - name: Main configuration
      template: { src: main.conf.j2, dest: '{{ root }}/etc/parts/main.conf', mode: '0644' }
      notify: Rebuild
    - name: Build once
      command: cp etc/platform built
      args: { chdir: '{{ root }}', creates: '{{ root }}/built' }
    - name: Defaults
      copy: { src: defaults, dest: '{{ root }}/etc/defaults', mode: '0644', force: false }
    - name: Settings
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^{{ item.name }}=', line: '{{ item.name }}={{ item.value }}' }
      loop:
        - { name: PORT, value: '{{ http_port }}' }
        - { name: WORKERS, value: '{{ workers }}' }
        - { name: KERNEL, value: '{{ series }}' }
      notify: Rebuild
    - name: A block of peers
      blockinfile:
        path: '{{ root }}/etc/defaults'
        marker: '# {mark} peers'
        block: "{{ peers | map('regex_replace', '^', 'PEER=') | join('\n') }}"
    - name: Unit
      copy: { src: kplay-bench.service, dest: /etc/systemd/system/kplay-bench.service, mode: '0644' }
      notify: Restart
    - name: Service
      systemd: { name: kplay-bench, state: started, enabled: true }
    - name: Look at the result
      stat: { path: '{{ root }}/etc/defaults' }
      register: defaults
    - name: It is there
      assert:
        that: [defaults.stat.exists, defaults.stat.size > 20]
    - name: Who is logged in as
      shell: id -un; pwd
      args: { chdir: '{{ root }}' }
      register: who
      changed_when: false
    - name: Say so
      debug: { msg: '{{ who.stdout_lines }}' }
    - name: Owner
      copy: { content: "{{ who.stdout_lines[0] }}\n", dest: '{{ root }}/etc/owner', mode: '0600' }
    - name: Link
      file: { src: '{{ root }}/etc', path: '{{ root }}/conf', state: link }
    - name: Read it back
      slurp: { src: '{{ root }}/etc/owner' }
      register: owner
    - name: The same again
      copy: { content: '{{ owner.content | b64decode }}', dest: '{{ root }}/etc/owner.copy', mode: '0600' }
