- name: Configure containerd's registries
  import_tasks: registries.yml

# The caller restarts containerd, after a daemon-reload, if artifacts_containerd is changed.
- name: Configure containerd
  containerd_config:
    version: "{{ 3 if kube_upstream | bool else 2 }}"
    sandbox_image: "{{ runtime_pause_image | default(kube_upstream_images.pause) }}"
    systemd_cgroup: "{{ kube_upstream }}"
    restrict_oom_score_adj: "{{ not kube_upstream | bool }}"
    needs_hosts: "{{ true if artifact_mirror or artifact_mirrors or artifact_ca or artifacts_other_registries | select | list else false }}"
    cni_bin_dir: "{{ runtime_cni_dir | default('/opt/cni/bin') }}"
    extra: "{{ runtime_containerd_config | default({}) }}"
    sources: "{{ artifacts_sources }}"
  register: artifacts_containerd
