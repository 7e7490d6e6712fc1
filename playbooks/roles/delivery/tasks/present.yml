- name: refuse what cannot be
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

- name: make a folder for the repositories
  file:
    path: "{{ delivery_dir }}/kplay"
    state: directory
    mode: '0750'

- name: write the hook, and what keys may run
  template:
    src: "{{ item }}.j2"
    dest: "{{ delivery_dir }}/kplay/{{ item }}"
    mode: '0750'
  loop: [post-receive, serve]

- name: make the repositories
  command:
    argv: [git, init, --bare, "--initial-branch={{ delivery_branches | first | default('main') }}", "{{ delivery_dir }}/{{ item }}.git"]
    creates: "{{ delivery_dir }}/{{ item }}.git/objects"
  loop: "{{ apps | default({}) | list }}"

- name: give them the hook
  file:
    src: "{{ delivery_dir }}/kplay/post-receive"
    dest: "{{ delivery_dir }}/{{ item }}.git/hooks/post-receive"
    state: link
  loop: "{{ apps | default({}) | list }}"
  when: not ansible_check_mode or (delivery_dir ~ '/' ~ item ~ '.git') is directory

- name: let in who may push
  import_tasks: keys.yml
