# site.yaml pulls them too. Doing it here lets platform.yaml alone add or upgrade a part or a release, also from a bundle.
- name: Validate the Helm releases
  include_role:
    name: charts
    tasks_from: validate
  when: platform_charts is not none

- name: Lock the artifacts, and configure their registries
  include_role:
    name: artifacts
    tasks_from: "{{ platform_step }}"
  loop: [lock, registries]
  loop_control:
    loop_var: platform_step

- name: Pull the images of the platform's pods
  include_role:
    name: artifacts
    tasks_from: image
  loop: "{{ kube_platform_pod_images if group_names | intersect(['masters', 'nodes']) else [] }}"
  loop_control:
    loop_var: artifacts_image
  vars:
    artifacts_pinned: true
