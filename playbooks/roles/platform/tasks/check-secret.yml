# For a part that has passwords. Each is (purpose ~ ':' ~ platform_secret) | hash('sha256'), so none has to be kept anywhere.
- name: refuse to go on without a secret
  assert:
    that: platform_secret | string | length >= 20
    fail_msg: >-
      the inventory must say platform_secret, 20 characters or more: openssl rand -hex 24 | kplay vault encrypt_string --stdin-name platform_secret
    quiet: true
  run_once: true
  any_errors_fatal: true
