- name: Pull {{ artifacts_image }}
  artifact_image:
    name: "{{ artifacts_image }}"
    pinned: "{{ artifacts_pinned | default(false) }}"
    sources: "{{ artifacts_sources }}"
  register: artifacts_pulled
