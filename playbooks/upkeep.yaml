# Routine maintenance: repairs drift, renews certificates, and restarts the components that cannot reload them.
#   kplay run upkeep.yaml
- import_playbook: site.yaml

- import_playbook: renew.yaml

- import_playbook: platform.yaml

- import_playbook: machine-roles.yaml
