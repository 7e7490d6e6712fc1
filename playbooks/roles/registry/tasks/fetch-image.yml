- name: Load {{ registry_missing_image }} from the bundle
  when: registry_source != '' and registry_archive is file
  block:
    - name: Upload the archive of {{ registry_missing_image }}
      copy:
        src: "{{ registry_archive }}"
        dest: "{{ registry_state }}.tar"
        mode: '0600'
      diff: false

    - name: Load {{ registry_missing_image }} into Docker
      shell: |
        trap 'rm {{ registry_state }}.tar' EXIT
        loaded=$(docker load --quiet --input {{ registry_state }}.tar) && docker tag "${loaded##* }" {{ registry_missing_image | quote }}

- name: Pull {{ registry_missing_image }}, which is not in registry_bundle
  docker_image:
    name: "{{ registry_missing_image }}"
    source: pull
  when: registry_source == '' or registry_archive is not file
