# What surrounds a cluster: the parts that platform_parts names in the inventory, each with a tag. docs/guides/platform/README.md
#   kplay run platform.yaml
#   kplay run platform.yaml --tags logs
#   kplay run platform.yaml -e remove=logs        with its data, when the inventory no longer names it
- name: know what is wanted
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tags: always
  tasks:
    - name: look before anything is changed
      include_role:
        name: platform
        tasks_from: validate

# First: the registry's volume may be on it.
- import_playbook: platform-storage.yaml
  tags: storage

- import_playbook: platform-registry.yaml
  tags: registry

- import_playbook: platform-ingress.yaml
  tags: ingress

- import_playbook: platform-addons.yaml
  tags: addons

- import_playbook: platform-metrics.yaml
  tags: metrics

- import_playbook: platform-logs.yaml
  tags: logs

- import_playbook: platform-delivery.yaml
  tags: delivery
