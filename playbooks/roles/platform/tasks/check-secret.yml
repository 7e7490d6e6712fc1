# For components that have passwords. Each password is (purpose ~ ':' ~ platform_secret) | hash('sha256'), so none has to be stored.
- name: Check that platform_secret is set
  assert:
    that: platform_secret | string | length >= 20
    fail_msg: >-
      platform_secret is missing or shorter than 20 characters. Generate one for the inventory: openssl rand -hex 24 | kplay vault
      encrypt_string --stdin-name platform_secret
    quiet: true
  run_once: true
  any_errors_fatal: true
