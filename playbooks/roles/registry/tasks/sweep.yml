- name: let go of old images
  when: registry_keep | length > 0
  block:
    - name: see which images there are
      shell: "{{ lookup('template', 'collector.j2') }}"
      vars:
        registry_sweeps: false
      register: registry_manifests
      changed_when: false
      check_mode: false

    - name: delete those that are neither new nor used
      command:
        argv: [sh, -c, "{{ lookup('file', 'retain.sh') }}", retain.sh, "{{ 'look' if ansible_check_mode else 'delete' }}", "{{ registry_sockets }}/kplay-registry"]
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

    - name: say which go
      debug:
        msg: "{{ registry_deleted.stdout_lines }}"

- name: free what no image needs
  shell: "{{ lookup('template', 'collector.j2') }}"
  vars:
    registry_sweeps: true
  register: registry_swept

- name: say how much
  debug:
    msg: "{{ registry_swept.stdout or 'the store is empty' }}"
  when: not ansible_check_mode
