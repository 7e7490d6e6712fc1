# Written before Docker is installed, it is what its first start reads. Docker that runs takes it by a reload, which no container notices.
- name: see what Docker is told
  slurp:
    src: /etc/docker/daemon.json
  register: runtime_daemon_json
  failed_when: false

- name: let Docker pull from the registry
  when: runtime_registry_scheme == 'http' and runtime_registry_host not in runtime_insecure
  vars:
    runtime_before: "{{ runtime_daemon_json.content | default('e30=', true) | b64decode | from_json }}"
    runtime_insecure: "{{ runtime_before['insecure-registries'] | default([]) }}"
  block:
    - name: make a folder for what Docker is told
      file:
        path: /etc/docker
        state: directory
        mode: '0755'

    - name: tell Docker
      copy:
        dest: /etc/docker/daemon.json
        content: "{{ runtime_before | combine({'insecure-registries': runtime_insecure + [runtime_registry_host]}) | to_nice_json }}\n"
        mode: '0644'
      register: runtime_written

- name: Install Docker
  include_role:
    name: host
    tasks_from: packages
  vars:
    host_programs: [dockerd, docker, containerd, iptables, curl]

- name: make a folder for how Docker is started
  file:
    path: /etc/systemd/system/docker.service.d
    state: directory
    mode: '0755'

# Its package gives it up for good when it has ended three times in a minute, and all containers with it.
- name: have Docker started again however often it ends
  copy:
    dest: /etc/systemd/system/docker.service.d/kplay.conf
    content: |
      # Written by kplay.
      [Unit]
      StartLimitIntervalSec=0
      [Service]
      Restart=always
      RestartSec=2
    mode: '0644'

- name: run containerd and Docker
  systemd:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: [containerd, docker]

- name: have Docker read what it is told
  include_tasks: apply-config.yml
  vars:
    runtime_unit: docker
    runtime_file: /etc/docker/daemon.json
    runtime_unit_state: reloaded
    runtime_is_new: "{{ runtime_written is changed }}"
