# Images are pulled ahead of a restart to keep the downtime short. A pull stops nothing, so it needs no permit.
- name: Pull the image of {{ component_name }}
  guard: none
  throttle: "{{ component_pulls_at_once }}"
  when: component_image != ''
  block:
    - name: Pull the image of {{ component_name }} into Docker
      docker_image:
        name: "{{ component_image }}"
        source: pull
      when: component_pattern in ['docker', 'systemd-docker'] and not component_is_locked

    - name: Remove an unpacked image of {{ component_name }} that a power failure truncated
      shell: "[ -z \"$(find -L '{{ component_root }}' -name {{ component_command[0] | basename }} -size 0)\" ] || rm -r '{{ component_root }}'"
      args:
        removes: "{{ component_root }}"
      changed_when: false
      when: component_pattern == 'systemd' and component_force_restart

    # Binaries come from the image, which is unpacked once, beside the running version. The directory is renamed only when it is on disk.
    - name: Unpack the image of {{ component_name }}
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

    - name: Pull the image of {{ component_name }} into containerd
      shell: |
        [ -z "$(ctr --namespace k8s.io images ls -q name=={{ component_image }})" ] || exit 0
        ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d {{ component_image }}
      register: component_pulled
      changed_when: component_pulled.stdout != ''
      when: component_pattern in ['static-pods', 'self-hosted', 'temporary'] and not component_is_locked

    - name: Install the locked image of {{ component_name }}
      include_tasks: pull-locked.yml
      when: component_is_locked
