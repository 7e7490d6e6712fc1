# The directory on the controller with a repository NAME.git for each of `apps`. The hook runs the controller's kplay.
delivery_dir: /srv/kplay-git
# For each branch, the inventories to deploy to, in order. The build host of the first inventory builds the image.
delivery_branches:
  main: ["{{ inventory_file }}"]
# SSH public keys that may push and fetch, by name. They log in as the user who runs kplay and are restricted to Git.
delivery_keys: {}
delivery_authorized_keys: "{{ lookup('env', 'HOME') }}/.ssh/authorized_keys"
# The command with which the hook runs a playbook (add options such as --vault-password-file), and its working directory.
delivery_command: [/usr/local/bin/kplay, run]
delivery_project: "{{ inventory_dir }}"
