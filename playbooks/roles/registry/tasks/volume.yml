# Every run tests this again, because a copy of the volume looks the same as the shared volume.
- name: Test that the registry volume is shared
  when: not ansible_check_mode
  run_once: true
  block:
    - name: Create a test file on the registry volume
      shell: mkdir -p {{ registry_volume | quote }} && mktemp {{ registry_volume_mark | quote }}.XXXXXX
      register: registry_test_file
      changed_when: false

    # NFS clients cache directory listings for a while.
    - name: Look for the test file on every registry host
      shell: >-
        for _ in 1 2 3 4 5; do ls {{ registry_volume | quote }} >/dev/null; [ ! -e {{ registry_test_file.stdout
        | quote }} ] || exit 0; sleep 1; done; echo missed
      delegate_to: "{{ item }}"
      loop: "{{ registry_hosts }}"
      register: registry_test_file_checks
      ignore_unreachable: true
      changed_when: false

    - name: Delete the test file from the registry volume
      file:
        path: "{{ registry_test_file.stdout }}"
        state: absent
      changed_when: false

    - name: Check that every registry host saw the test file
      assert:
        that: registry_unshared_hosts | length == 0
        fail_msg: >-
          {{ registry_volume }} is not shared: a file written on {{ inventory_hostname }} is not visible on
          {{ registry_unshared_hosts | join(', ') }}. Mount the same file system on all registry hosts, or use registry_s3
        quiet: true
      vars:
        registry_unshared_hosts: >-
          {{ registry_test_file_checks.results | selectattr('stdout', 'defined') | selectattr('stdout') | map(attribute='item') | list }}

- name: Write the marker file on a new registry volume
  copy:
    content: "Registries serve from here only while they see this file.\n"
    dest: "{{ registry_volume_mark }}"
    mode: '0644'
  run_once: true
  when: registry_store not in registry_existing_stores or registry_moved | default(false) | bool
