- name: Record image digests and file checksums in the lock file
  artifact_lock:
    images: "{{ artifacts_images }}"
    files: "{{ artifacts_files }}"
    versions: "{{ kube_versions }}"
    sources: "{{ artifacts_sources }}"
