- name: Upload {{ images_name }} from the bundle
  copy:
    src: "{{ images_file }}.tar"
    dest: "{{ images_work.path }}/image.tar"
  diff: false
  when: images_from_bundle

- name: Copy {{ images_name }}
  command:
    argv: "{{ images_command + ['unpack' if images_from_bundle else 'pack' if images_to_bundle else 'copy', images_name, images_digest] }}"
    stdin: "logins {{ images_config | to_json }}"

- name: Download {{ images_name }} into the bundle
  fetch:
    src: "{{ images_work.path }}/image.{{ images_extension }}"
    dest: "{{ images_file }}.{{ images_extension }}"
    flat: true
  loop: [tar, digest]
  loop_control:
    loop_var: images_extension
  when: images_to_bundle
