- name: Validate the delivery settings
  assert:
    that: delivery_problems == []
    fail_msg: "{{ delivery_problems | join('. ') }}. Delivery was not changed"
    quiet: true
  vars:
    delivery_problems: >-
      {{ {'delivery_dir': delivery_dir, 'delivery_keys': delivery_keys, 'delivery_branches': delivery_branches}
      | kplay.cluster.delivery_problems({
      'apps': apps | default({}) | list,
      'executable': delivery_command[0],
      'has_executable': delivery_command[0] is file,
      }) }}

- name: Create the delivery directory
  file:
    path: "{{ delivery_dir }}/kplay"
    state: directory
    mode: '0750'

- name: Write the post-receive hook and the SSH forced command
  template:
    src: "{{ item }}.j2"
    dest: "{{ delivery_dir }}/kplay/{{ item }}"
    mode: '0750'
  loop: [post-receive, serve]

- name: Create a Git repository for each application
  command:
    argv: [git, init, --bare, "--initial-branch={{ delivery_branches | first | default('main') }}", "{{ delivery_dir }}/{{ item }}.git"]
    creates: "{{ delivery_dir }}/{{ item }}.git/objects"
  loop: "{{ apps | default({}) | list }}"

- name: Link the post-receive hook into each repository
  file:
    src: "{{ delivery_dir }}/kplay/post-receive"
    dest: "{{ delivery_dir }}/{{ item }}.git/hooks/post-receive"
    state: link
  loop: "{{ apps | default({}) | list }}"
  when: not ansible_check_mode or (delivery_dir ~ '/' ~ item ~ '.git') is directory

- name: Authorize the delivery SSH keys
  import_tasks: keys.yml
