- name: Apply the image retention policy
  when: registry_keep | length > 0
  block:
    - name: List the registry's manifests
      shell: "{{ lookup('template', 'collector.j2') }}"
      vars:
        registry_sweeps: false
      register: registry_manifests
      changed_when: false
      check_mode: false

    - name: Delete the images that are neither recent nor in use
      command:
        argv:
          - sh
          - -c
          - "{{ lookup('file', 'retain.sh') }}"
          - retain.sh
          - "{{ 'look' if ansible_check_mode else 'delete' }}"
          - "{{ registry_sockets }}/kplay-registry"
        stdin: |
          {% for pattern, count in registry_keep.items() %}
          keep {{ pattern }} {{ count }}
          {% endfor %}
          {% for image in registry_used + registry_pinned + registry_own_images %}
          used {{ image }}
          {% endfor %}
          {{ registry_manifests.stdout }}
      register: registry_deleted
      changed_when: registry_deleted.stdout != ''
      check_mode: false

    - name: Print the images that the retention policy deletes
      debug:
        msg: "{{ registry_deleted.stdout_lines }}"

- name: Delete unreferenced layers
  shell: "{{ lookup('template', 'collector.j2') }}"
  vars:
    registry_sweeps: true
  register: registry_swept

- name: Print the number of deleted layers
  debug:
    msg: "{{ registry_swept.stdout or 'The registry is empty' }}"
  when: not ansible_check_mode
