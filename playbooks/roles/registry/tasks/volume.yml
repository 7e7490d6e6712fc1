# Proven anew by each run: a copy of a volume looks like the volume.
- name: prove that the volume is shared
  when: not ansible_check_mode
  run_once: true
  block:
    - name: leave a file on the volume
      shell: mkdir -p {{ registry_volume | quote }} && mktemp {{ registry_volume_mark | quote }}.XXXXXX
      register: registry_test_file
      changed_when: false

    # Clients of NFS remember for a while what a folder had.
    - name: look for it from every registry
      shell: for _ in 1 2 3 4 5; do ls {{ registry_volume | quote }} >/dev/null; [ ! -e {{ registry_test_file.stdout | quote }} ] || exit 0; sleep 1; done; echo missed
      delegate_to: "{{ item }}"
      loop: "{{ registry_hosts }}"
      register: registry_test_file_checks
      ignore_unreachable: true
      changed_when: false

    - name: take it away
      file:
        path: "{{ registry_test_file.stdout }}"
        state: absent
      changed_when: false

    - name: refuse a volume that is not shared
      assert:
        that: registry_unshared_hosts | length == 0
        fail_msg: >-
          {{ registry_volume }} is not shared: what {{ inventory_hostname }} writes there is not seen by {{ registry_unshared_hosts | join(', ') }}. Mount one
          file system on all registries, or say registry_s3
        quiet: true
      vars:
        registry_unshared_hosts: "{{ registry_test_file_checks.results | selectattr('stdout', 'defined') | selectattr('stdout') | map(attribute='item') | list }}"

- name: mark a new volume
  copy:
    content: "Registries serve from here only while they see this file.\n"
    dest: "{{ registry_volume_mark }}"
    mode: '0644'
  run_once: true
  when: registry_store not in registry_existing_stores or registry_moved | default(false) | bool
