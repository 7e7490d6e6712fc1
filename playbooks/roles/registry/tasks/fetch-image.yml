- name: load {{ registry_missing_image }} from the bundle
  when: registry_source != '' and registry_archive is file
  block:
    - name: bring its archive
      copy:
        src: "{{ registry_archive }}"
        dest: "{{ registry_state }}.tar"
        mode: '0600'
      diff: false

    - name: load it
      shell: |
        trap 'rm {{ registry_state }}.tar' EXIT
        loaded=$(docker load --quiet --input {{ registry_state }}.tar) && docker tag "${loaded##* }" {{ registry_missing_image | quote }}

- name: pull {{ registry_missing_image }}, which no registry_bundle has
  docker_image:
    name: "{{ registry_missing_image }}"
    source: pull
  when: registry_source == '' or registry_archive is not file
