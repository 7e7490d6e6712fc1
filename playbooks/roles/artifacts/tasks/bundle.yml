- name: Check that the cluster uses upstream's artifacts
  assert:
    that: kube_upstream | bool
    fail_msg: A bundle needs kube_defaults=2. With kube_defaults=1, all images come from the inventory's `registry`.
    quiet: true

- name: Download images and release files into the bundle
  artifact_bundle:
    dest: "{{ bundle_output }}"
    architectures: "{{ bundle_architectures | default(['amd64']) }}"
    images: "{{ artifacts_images }}"
    files: "{{ artifacts_files }}"
    versions: "{{ kube_versions }}"
    sources: "{{ artifacts_sources }}"
  delegate_to: localhost
  register: artifacts_bundled

- name: Download Helm charts into the bundle
  artifact_chart:
    releases: "{{ platform_charts }}"
    dest: "{{ bundle_output }}"
    sources: "{{ artifacts_sources }}"
  delegate_to: localhost
  when: platform_charts | default([], true) | length > 0

- name: Report the bundle
  debug:
    msg: >-
      {{ artifacts_bundled.dest }} has Kubernetes {{ kube_versions.kubernetes }} for {{ artifacts_bundled.architectures | join(' and ') }}:
      {{ artifacts_bundled.images | length }} images and {{ artifacts_bundled.files | length }} release files.
      Copy it to the offline controller, and set artifact_bundle to its path there.
