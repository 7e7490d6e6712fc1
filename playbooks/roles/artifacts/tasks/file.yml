- name: Download {{ artifacts_file }} {{ artifacts_version }}
  artifact_file:
    name: "{{ artifacts_file }}"
    version: "{{ artifacts_version }}"
    sources: "{{ artifacts_sources }}"
  register: artifacts_downloaded
