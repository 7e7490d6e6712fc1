- name: load {{ registry_lacked }} from the bundle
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
        loaded=$(docker load --quiet --input {{ registry_state }}.tar) && docker tag "${loaded##* }" {{ registry_lacked | quote }}

- name: pull {{ registry_lacked }}, which no registry_bundle has
  docker_image:
    name: "{{ registry_lacked }}"
    source: pull
  when: registry_source == '' or registry_archive is not file
