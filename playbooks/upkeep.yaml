# What a cluster needs though nobody has changed it: drift is repaired, certificates are renewed, and who reads them at its start is started anew.
#   kplay run upkeep.yaml
- import_playbook: site.yaml

- import_playbook: renew.yaml

- import_playbook: platform.yaml

- import_playbook: machine-roles.yaml
