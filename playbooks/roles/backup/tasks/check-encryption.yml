# Changes nothing.
- name: Check that either backup_recipients or backup_passphrase is set
  assert:
    that: (backup_passphrase == '') != (backup_recipients | length == 0)
    fail_msg: >-
      A backup contains the cluster's CA keys and must be encrypted. Set either backup_recipients to age public keys, or backup_passphrase
      in a vault, but not both. age-keygen creates a key pair; store the identity outside the cluster and this controller.
  run_once: true
