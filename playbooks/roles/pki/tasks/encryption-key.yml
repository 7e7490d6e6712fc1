- name: Generate the encryption key on the controller
  guard: none
  shell: umask 077 && mkdir -p encryption && cd encryption && head -c 32 /dev/urandom | base64 >new && sync new && mv new key
  args:
    chdir: "{{ pki_dir }}"
    creates: encryption/key
  delegate_to: localhost
  become: false
  run_once: true
