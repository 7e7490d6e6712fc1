- name: List the delivery repositories and whether they have commits
  guard: none
  shell: |
    for repository in {{ delivery_dir | quote }}/*.git; do
      [ "$(readlink "$repository/hooks/post-receive")" = {{ delivery_dir | quote }}/kplay/post-receive ] || continue
      refs=$(git -C "$repository" for-each-ref --count=1) || exit
      if [ -n "$refs" ]; then echo "used $repository"; else echo "empty $repository"; fi
    done
  register: delivery_found
  changed_when: false
  check_mode: false

- name: Check that deleting commits is confirmed
  assert:
    that: with_data | default(false) | bool or delivery_used | length == 0
    fail_msg: "{{ delivery_used | join(', ') }} may have the only copy of commits. To delete them anyway, pass -e with_data=true"
    quiet: true
  vars:
    delivery_used: "{{ delivery_found.stdout | regex_findall('(?m)^used (.*)') }}"

- name: Revoke the delivery SSH keys
  import_tasks: keys.yml

- name: Delete the delivery repositories and the hook
  file:
    path: "{{ item }}"
    state: absent
  loop: "{{ delivery_found.stdout | regex_findall('(?m)^[a-z]+ (.*)') + [delivery_dir ~ '/kplay'] }}"

- name: Delete the delivery directory if it is empty
  command:
    argv: [find, "{{ delivery_dir }}", -maxdepth, '0', -empty, -print, -delete]
    removes: "{{ delivery_dir }}"
  register: delivery_emptied
  changed_when: delivery_emptied.stdout == delivery_dir
