- name: Validate the delivery settings
  assert:
    that: delivery_refusal == ''
    fail_msg: "{{ delivery_refusal }}"
    quiet: true
  vars:
    delivery_refusal: >-
      {%- if delivery_dir is not match('(/[-.\w]+)+\Z') -%} delivery_dir is a whole path of letters, digits, _, . and -
      {%- elif delivery_command[0] is not file -%} there is no {{ delivery_command[0] }}: say in delivery_command where kplay is
      {%- elif apps | default({}) | reject('match', '[a-z][-a-z0-9]*\Z') | list -%} an application's name has lower-case letters, digits and -
      {%- elif delivery_keys | reject('match', '[-.@\w]+\Z') | list or delivery_keys.values() | reject('match', '(ssh|ecdsa|sk)-\S+ \S+.*$') | list -%}
      delivery_keys has a public key for each name, such as {ann: ssh-ed25519 AAAA…}
      {%- elif delivery_branches.values() | select('string') | list or delivery_branches.values() | reject | list -%}
      delivery_branches has a list of inventories for each branch
      {%- endif -%}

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
