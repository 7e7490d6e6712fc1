# containerd is both Docker's and the kubelet's. Restarting it leaves containers running: each has a shim of its own.
- name: know the registry
  import_tasks: registry.yml

- name: Configure containerd
  include_role:
    name: artifacts
    tasks_from: containerd

- name: have containerd read it
  include_tasks: apply-config.yml
  vars:
    runtime_unit: containerd
    runtime_file: /etc/containerd/config.toml
    runtime_unit_state: restarted
    runtime_is_new: "{{ artifacts_containerd is changed }}"

# Docker may take seconds to find a containerd that was restarted. The mark comes when the plugins are on the disk: a power cut leaves empty files.
- name: unpack the network plugins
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
