# On the controller, whose kplay the hook runs: NAME.git for each of apps.
delivery_dir: /srv/kplay-git
# Which branch goes to which inventories, one after another. The first one's builder builds it.
delivery_branches:
  main: ["{{ inventory_file }}"]
# Public keys of those who may push and fetch, by name. They log in as the user that runs kplay, and can do nothing else.
delivery_keys: {}
delivery_authorized_keys: "{{ lookup('env', 'HOME') }}/.ssh/authorized_keys"
# How the hook runs a playbook, such as with --vault-password-file, and in which folder.
delivery_command: [/usr/local/bin/kplay, run]
delivery_project: "{{ inventory_dir }}"
