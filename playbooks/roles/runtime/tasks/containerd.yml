# Docker and the kubelet share containerd. Restarting it leaves containers running, because each has its own shim.
- name: Configure containerd for the registry
  import_tasks: registry.yml

- name: Configure containerd
  include_role:
    name: artifacts
    tasks_from: containerd

- name: Restart containerd if its configuration has changed
  include_tasks: apply-config.yml
  vars:
    runtime_unit: containerd
    runtime_file: /etc/containerd/config.toml
    runtime_unit_state: restarted
    runtime_is_new: "{{ artifacts_containerd is changed }}"

# Docker may take seconds to reconnect to a restarted containerd. The marker is written once the plugins are on disk, because a power
# failure leaves empty files.
- name: Unpack the CNI plugins
  shell: |
    set -e
    container=$(docker create {{ runtime_cni_image }})
    trap 'docker rm "$container" >/dev/null' EXIT
    mkdir -p {{ runtime_cni_dir }}
    docker cp "$container":/usr/lib/cni/. {{ runtime_cni_dir }}/
    sync -f {{ runtime_cni_dir }}
    touch {{ runtime_cni_mark }}
  args:
    creates: "{{ runtime_cni_mark }}"
  vars:
    runtime_cni_mark: "{{ runtime_cni_dir }}/.{{ runtime_cni_image | basename }}"
  register: runtime_plugins
  until: runtime_plugins is succeeded
  retries: 30
  delay: 1
