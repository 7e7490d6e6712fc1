# encrypt.yaml has made the key, if there is one. All masters are asked: a new one must not go without what the others have.
- name: see what the masters encrypt Secrets with
  stat:
    path: "{{ pki_hosts_dir }}/secrets-key.json"
  delegate_to: "{{ item }}"
  loop: "{{ groups['masters'] }}"
  run_once: true
  register: pki_encryptions
  ignore_unreachable: true

- name: refuse to go on without that key
  assert:
    that: pki_encryptions.results | map(attribute='stat.checksum', default='') | select | list is subset(pki_encryption_stages | map('to_nice_json') | map('hash', 'sha1') | list)
    fail_msg: >-
      the masters encrypt Secrets, and {{ pki_dir }}/encryption is missing, or not what they have: get that folder from the controller that ran encrypt.yaml,
      or from the backup
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: give it to the masters
  copy:
    content: "{{ pki_encryption_stages | last | to_nice_json }}"
    dest: "{{ pki_hosts_dir }}/secrets-key.json"
    mode: '0600'
  diff: false
  when: pki_is_control_plane and pki_encryption_stages | length > 0
