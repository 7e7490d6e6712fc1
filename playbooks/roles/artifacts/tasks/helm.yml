# The program is {{ artifacts_helm.path }}/helm. In check mode it is missing if artifacts_helm is changed.
- name: Record Helm's checksum in the lock file
  artifact_lock:
    files: [helm]
    versions: "{{ kube_versions }}"
    sources: "{{ artifacts_sources }}"

- name: Download Helm {{ kube_versions.helm }}
  artifact_file:
    name: helm
    version: "{{ kube_versions.helm }}"
    sources: "{{ artifacts_sources }}"
  register: artifacts_helm
