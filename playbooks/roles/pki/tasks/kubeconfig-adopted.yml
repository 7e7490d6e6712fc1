# Replaces the certificate that a kubeconfig embeds with a new one for the same user. Nothing else in the file changes.
- name: Issue a certificate for {{ pki_config.name }}.conf
  certificate:
    path: "{{ pki_config_dir }}/{{ pki_config.name }}.new.crt"
    key_path: "{{ pki_config_dir }}/{{ pki_config.name }}.new.key"
    common_name: "{{ pki_config.common_name }}"
    organization: "{{ pki_config.organization }}"
    usages: [clientAuth]
    ca_cert: "{{ pki_dir }}/ca.crt"
    ca_key: "{{ pki_dir }}/ca.key"
    days: "{{ pki_days }}"
    key_type: "{{ pki_key_type }}"
    foreign: replace

- name: Read {{ pki_config.name }}.conf and its new certificate
  slurp:
    src: "{{ pki_config_dir }}/{{ pki_config.name }}{{ item }}"
  loop: [.conf, .new.crt, .new.key]
  register: pki_read
  check_mode: false
  when: not ansible_check_mode
  no_log: true

- name: Embed the new certificate in {{ pki_config.name }}.conf
  copy:
    content: >-
      {{ pki_read.results[0].content | b64decode | regex_replace('(client-certificate-data: *)[^ \n]+', '\g<1>' ~ pki_read.results[1].content)
      | regex_replace('(client-key-data: *)[^ \n]+', '\g<1>' ~ pki_read.results[2].content) }}
    dest: "{{ pki_config_dir }}/{{ pki_config.name }}.conf"
    mode: '0600'
  when: not ansible_check_mode
  no_log: true

- name: Remove the temporary certificate and key of {{ pki_config.name }}.conf
  file:
    path: "{{ pki_config_dir }}/{{ pki_config.name }}.new.{{ item }}"
    state: absent
  loop: [crt, key]
