# Asks, and changes nothing.
- name: refuse a backup that nobody could open, or everybody
  assert:
    that: (backup_passphrase == '') != (backup_recipients | length == 0)
    fail_msg: >-
      a backup has the keys of the cluster's authorities, so it is encrypted: backup_recipients names public keys (age-keygen makes a pair; keep the identity where
      neither the cluster nor this machine is), or backup_passphrase says a passphrase, from a vault
  run_once: true
