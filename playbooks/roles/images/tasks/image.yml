- name: take it out of the bundle
  copy:
    src: "{{ images_file }}.tar"
    dest: "{{ images_work.path }}/image.tar"
  diff: false
  when: images_unpacks

- name: copy {{ images_name }}
  command:
    argv: "{{ images_command + ['unpack' if images_unpacks else 'pack' if images_packs else 'copy', images_name, images_digest] }}"
    stdin: "logins {{ images_config | to_json }}"

- name: put it into the bundle
  fetch:
    src: "{{ images_work.path }}/image.{{ images_ending }}"
    dest: "{{ images_file }}.{{ images_ending }}"
    flat: true
  loop: [tar, digest]
  loop_control:
    loop_var: images_ending
  when: images_packs
