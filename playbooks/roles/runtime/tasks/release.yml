# Installs containerd, runc, crictl and the CNI plugins from upstream release files. Restarting containerd leaves containers running,
# because each has its own shim.
- name: Download the container runtime
  include_role:
    name: artifacts
    tasks_from: file
  loop: "{{ runtime_release_programs | list + (['cni-plugins'] if runtime_is_node else []) }}"
  loop_control:
    loop_var: artifacts_file
  vars:
    artifacts_version: "{{ kube_versions[artifacts_file] }}"

# The links precede a distribution's programs on PATH. Those stay installed.
- name: Link the runtime's programs into /usr/local/bin
  file:
    path: /usr/local/bin/{{ item.1 }}
    src: /opt/kplay/{{ item.0.key }}-{{ kube_versions[item.0.key] }}/{{ item.1 }}
    state: link
    follow: false
    force: true
  loop: "{{ runtime_release_programs | dict2items | subelements('value') }}"
  loop_control:
    label: "{{ item.1 }}"

- name: Point crictl at containerd
  copy:
    content: "runtime-endpoint: unix:///run/containerd/containerd.sock\n"
    dest: /etc/crictl.yaml
    mode: '0644'
    force: false

# Copied, not linked, because pods of other CNI providers mount this directory. The marker is written once the plugins are on disk, because
# a power failure leaves empty files.
- name: Install the CNI plugins
  shell: |
    set -e
    mkdir -p {{ runtime_cni_dir | quote }}
    cd {{ runtime_cni_dir | quote }}
    for plugin in /opt/kplay/cni-plugins-{{ kube_versions['cni-plugins'] }}/*; do
      cp -p "$plugin" .kplay.new
      mv .kplay.new "${plugin##*/}"
    done
    sync -f .
    rm -f .cni-plugins*
    touch .cni-plugins-{{ kube_versions['cni-plugins'] }}
  args:
    creates: "{{ runtime_cni_dir }}/.cni-plugins-{{ kube_versions['cni-plugins'] }}"
  when: runtime_is_node

- name: Configure containerd for the inventory's own registry
  import_tasks: registry.yml
  when: runtime_registry_host != ''

- name: Configure containerd
  include_role:
    name: artifacts
    tasks_from: containerd

- name: Write the unit of containerd
  template:
    src: containerd.service.j2
    dest: /etc/systemd/system/containerd.service
    mode: '0644'
    backup: true
  register: runtime_unit_written

- name: Restart containerd if its configuration has changed
  include_tasks: apply-config.yml
  vars:
    runtime_unit: containerd
    runtime_file: /etc/containerd/config.toml /etc/systemd/system/containerd.service
    runtime_unit_state: restarted
    runtime_is_new: "{{ artifacts_containerd is changed or runtime_unit_written is changed }}"
  when: not ansible_check_mode or runtime_unit_written is not changed

- name: Start and enable containerd
  systemd:
    name: containerd
    state: started
    enabled: true
  when: not ansible_check_mode or runtime_unit_written is not changed

# The kubelet would pull these images by tag, and could not pull them again in an air gap.
- name: Pull the images of pods that can run on any node
  include_role:
    name: artifacts
    tasks_from: image
  loop: "{{ [runtime_pause_image, kube_web_image] + ([coredns_image] if 'dns' in kube_layers else []) + kube_addon_images }}"
  loop_control:
    loop_var: artifacts_image
  vars:
    artifacts_pinned: true
  when: runtime_is_node
