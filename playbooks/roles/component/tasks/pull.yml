# Pulled first, so that the gap is a restart and not a pull. It takes nothing down, so it needs no permit, whoever includes this.
- name: pull it
  guard: none
  throttle: "{{ component_pulls_at_once }}"
  when: component_image != ''
  block:
    - name: pull the image of {{ component_name }}
      docker_image:
        name: "{{ component_image }}"
        source: pull
      when: component_pattern in ['docker', 'systemd-docker'] and not component_is_locked

    - name: give up an unpacked {{ component_name }} that a power cut has left empty
      shell: "[ -z \"$(find -L '{{ component_root }}' -name {{ component_command[0] | basename }} -size 0)\" ] || rm -r '{{ component_root }}'"
      args:
        removes: "{{ component_root }}"
      changed_when: false
      when: component_pattern == 'systemd' and component_force_restart

    # The registry is where binaries come from: an image is unpacked once, beside the one that runs. It gets its name when it is on the disk.
    - name: unpack the image of {{ component_name }}
      shell: |
        set -e
        container=$(docker create {{ component_image }})
        trap 'docker rm "$container" >/dev/null' EXIT
        rm -rf '{{ component_root }}.new'
        mkdir -p '{{ component_root }}.new'
        docker export "$container" | tar -x -C '{{ component_root }}.new'
        sync -f '{{ component_root }}.new'
        mv '{{ component_root }}.new' '{{ component_root }}'
      args:
        creates: "{{ component_root }}"
      when: component_pattern == 'systemd' and not component_is_locked

    - name: pull the image of {{ component_name }} to where the kubelet looks
      shell: |
        [ -z "$(ctr --namespace k8s.io images ls -q name=={{ component_image }})" ] || exit 0
        ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d {{ component_image }}
      register: component_pulled
      changed_when: component_pulled.stdout != ''
      when: component_pattern in ['static-pods', 'self-hosted', 'temporary'] and not component_is_locked

    - name: Install the locked image of {{ component_name }}
      include_tasks: pull-locked.yml
      when: component_is_locked
