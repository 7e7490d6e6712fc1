# daemon.json and the drop-in are written before Docker is installed, so that its first start reads them. A running Docker is reloaded,
# which does not affect containers.
- name: Read Docker's daemon.json
  slurp:
    src: /etc/docker/daemon.json
  register: runtime_daemon_json
  failed_when: false

- name: Allow Docker to pull from the registry over HTTP
  when: runtime_registry_scheme == 'http' and runtime_registry_host not in runtime_insecure
  vars:
    runtime_before: "{{ runtime_daemon_json.content | default('e30=', true) | b64decode | from_json }}"
    runtime_insecure: "{{ runtime_before['insecure-registries'] | default([]) }}"
  block:
    - name: Create Docker's configuration directory
      file:
        path: /etc/docker
        state: directory
        mode: '0755'

    - name: Add the registry to Docker's insecure-registries
      copy:
        dest: /etc/docker/daemon.json
        content: "{{ runtime_before | combine({'insecure-registries': runtime_insecure + [runtime_registry_host]}) | to_nice_json }}\n"
        mode: '0644'
      register: runtime_written

- name: Create the drop-in directory of the Docker unit
  file:
    path: /etc/systemd/system/docker.service.d
    state: directory
    mode: '0755'

# With the packaged unit, systemd gives up on Docker, and so on all containers, after three exits in a minute.
- name: Make systemd always restart Docker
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

- name: Install Docker
  include_role:
    name: host
    tasks_from: packages
  vars:
    host_programs: [dockerd, docker, containerd, iptables, curl]

- name: Start and enable containerd and Docker
  systemd:
    name: "{{ item }}"
    state: started
    enabled: true
  loop: [containerd, docker]

- name: Reload Docker if its configuration has changed
  include_tasks: apply-config.yml
  vars:
    runtime_unit: docker
    runtime_file: /etc/docker/daemon.json
    runtime_unit_state: reloaded
    runtime_is_new: "{{ runtime_written is changed }}"
