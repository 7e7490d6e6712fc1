- name: refuse what is no way from one place to another
  assert:
    that:
      - images_from != images_to and not (images_to_bundle and images_from_bundle)
      - "[images_from, images_to] | reject('match', '/.|(https?://)?(localhost|\\w[\\w-]*[.:])[\\w.:/-]*$') | list == []"
      - images_requested | reject('match', '[a-z0-9][\\w./:@-]*$') | list == []
    fail_msg: >-
      say -e from=… or -e to=… or both: two registries (HOST[:PORT][/PATH]), or a registry and a bundle (an absolute path). What is not said is the
      platform's registry. -e images=NAME[:TAG],… names some images only
    quiet: true

- name: see whether the host has crane
  shell: command -v crane || true
  register: images_crane
  changed_when: false
  check_mode: false

# With --check, too: only crane can tell what would be copied.
- name: have its image
  include_role:
    name: registry
    tasks_from: fetch-images
    apply: { check_mode: false }
  vars:
    registry_needed: ["{{ images_crane_image }}"]
    registry_source: "{{ images_from if images_from_bundle else registry_bundle }}"
  when: images_crane.stdout == ''

- name: make a folder to work in
  tempfile:
    state: directory
    path: "{{ images_scratch }}"
    prefix: kplay-images.
  register: images_work
  changed_when: false
  check_mode: false

- name: copy
  block:
    - name: bring what drives crane
      copy:
        src: images.sh
        dest: "{{ images_work.path }}/images.sh"
      changed_when: false
      check_mode: false
      diff: false

    - name: see which images are missing or differ
      command:
        argv: "{{ images_command + ['due'] + images_requested }}"
        stdin: "logins {{ images_config | to_json }}\n{{ images_bundled if images_to_bundle or images_from_bundle else '' }}"
      register: images_pending
      changed_when: images_pending.stdout != ''
      check_mode: false

    - name: say which
      debug:
        msg: "{{ images_pending.stdout_lines | map('split') | map('first') | list }}"

    - name: copy each
      include_tasks: image.yml
      loop: "{{ [] if ansible_check_mode else images_pending.stdout_lines }}"
      vars:
        images_name: "{{ item.split()[0] }}"
        images_digest: "{{ item.split()[1] }}"
  always:
    - name: remove the folder
      file:
        path: "{{ images_work.path }}"
        state: absent
      changed_when: false
      check_mode: false
      diff: false
