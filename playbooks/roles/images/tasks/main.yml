- name: Validate the source, destination and image names
  assert:
    that: images_problems == []
    fail_msg: "{{ images_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    images_problems: >-
      {{ {'from': images_from, 'to': images_to, 'images': images_requested | list} | kplay.cluster.image_copy_problems }}

- name: Check whether the host has crane
  shell: command -v crane || true
  register: images_crane
  changed_when: false
  check_mode: false

# Also in check mode: only crane can list what would be copied.
- name: Fetch the crane image
  include_role:
    name: registry
    tasks_from: fetch-images
    apply: { check_mode: false }
  vars:
    registry_needed: ["{{ images_crane_image }}"]
    registry_source: "{{ images_from if images_from_bundle else registry_bundle }}"
  when: images_crane.stdout == ''

- name: Create a working directory
  tempfile:
    state: directory
    path: "{{ images_scratch }}"
    prefix: kplay-images.
  register: images_work
  changed_when: false
  check_mode: false

- name: Copy the images
  block:
    - name: Upload the image copy script
      copy:
        src: images.sh
        dest: "{{ images_work.path }}/images.sh"
      changed_when: false
      check_mode: false
      diff: false

    - name: Find the images that are missing or differ
      command:
        argv: "{{ images_command + ['due'] + images_requested }}"
        stdin: "logins {{ images_config | to_json }}\n{{ images_bundled if images_to_bundle or images_from_bundle else '' }}"
      register: images_pending
      changed_when: images_pending.stdout != ''
      check_mode: false

    - name: Print the images to copy
      debug:
        msg: "{{ images_pending.stdout_lines | map('split') | map('first') | list }}"

    - name: Copy each image
      include_tasks: image.yml
      loop: "{{ [] if ansible_check_mode else images_pending.stdout_lines }}"
      vars:
        images_name: "{{ item.split()[0] }}"
        images_digest: "{{ item.split()[1] }}"
  always:
    - name: Delete the working directory
      file:
        path: "{{ images_work.path }}"
        state: absent
      changed_when: false
      check_mode: false
      diff: false
