# Makes the images of registry_needed available to Docker: by the lock file, from the bundle registry_source, or else by pulling them.
- name: Install the locked images
  include_role:
    name: component
    tasks_from: docker-image
  loop: "{{ registry_locked }}"
  loop_control:
    loop_var: component_image

- name: List the images that Docker lacks
  shell: |
    for image in {{ registry_needed | difference(registry_locked) | map('quote') | join(' ') }}; do
      docker image inspect "$image" >/dev/null 2>&1 || echo "$image"
    done
  register: registry_missing
  changed_when: false
  check_mode: false

- name: Fetch the missing images
  include_tasks: fetch-image.yml
  loop: "{{ registry_missing.stdout_lines }}"
  loop_control:
    loop_var: registry_missing_image
  vars:
    registry_archive: >-
      {{ registry_source }}/{{ registry_missing_image | regex_replace('^[^/]*[.:][^/]*/', '') | replace('/', '+')
      | replace(':', '=') }}.tar
