- name: Check that the artifact sources are reachable
  artifact_check:
    images: "{{ artifacts_images }}"
    files: "{{ artifacts_files }}"
    versions: "{{ kube_versions }}"
    sources: "{{ artifacts_sources }}"
  register: artifacts_checked

- name: Record the problems with artifact sources
  set_fact:
    artifacts_problems: "{{ artifacts_checked.problems }}"
