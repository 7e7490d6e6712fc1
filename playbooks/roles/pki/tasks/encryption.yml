# encrypt.yaml creates the key. All control plane nodes are checked, so that a new node never starts without the key that the others use.
- name: Check which encryption key the control plane nodes use
  stat:
    path: "{{ pki_hosts_dir }}/secrets-key.json"
  delegate_to: "{{ item }}"
  loop: "{{ groups['masters'] }}"
  run_once: true
  register: pki_encryptions
  ignore_unreachable: true

- name: Check that this controller has the encryption key
  assert:
    that: pki_encryptions.results | map(attribute='stat.checksum', default='') | select | list is subset(pki_encryption_stages | map('to_nice_json') | map('hash', 'sha1') | list)
    fail_msg: >-
      The API servers encrypt Secrets, but {{ pki_dir }}/encryption is missing or differs from their configuration. Copy that directory
      from the controller that ran encrypt.yaml, or from a backup.
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: Write the encryption configuration
  copy:
    content: "{{ pki_encryption_stages | last | to_nice_json }}"
    dest: "{{ pki_hosts_dir }}/secrets-key.json"
    mode: '0600'
  diff: false
  when: pki_is_control_plane and pki_encryption_stages | length > 0
