# Installs the platform components that platform_parts lists. Each has a tag. See docs/guides/platform/README.md.
#   kplay run platform.yaml
#   kplay run platform.yaml --tags logs
#   kplay run platform.yaml -e remove=logs        deletes its data too; take it out of platform_parts first
- name: Validate the platform settings
  hosts: all
  gather_facts: false
  any_errors_fatal: true
  tags: always
  tasks:
    - name: Validate the list of platform components
      include_role:
        name: platform
        tasks_from: validate

- name: Open the firewalls
  hosts: "{{ ['etcds', 'masters', 'nodes', 'cephs', 'registries'] | select('in', groups) | join(':') or '!all' }}"
  gather_facts: false
  ignore_unreachable: true
  tags: [storage, registry, ingress, metrics]
  roles:
    - platform
  tasks:
    - name: Open the platform's ports
      include_role:
        name: host
        tasks_from: firewall
      when: platform_managed_parts | length > 0 and (kube_upstream or host_firewall | default('keep') == 'open')

- name: Download the platform's images
  hosts: "{{ ['etcds', 'masters', 'nodes'] | select('in', groups) | join(':') or '!all' }}"
  gather_facts: false
  tags: [storage, registry, ingress, addons, metrics, logs, delivery, charts]
  roles:
    - platform
  tasks:
    - name: Lock and pull upstream's images
      include_role:
        name: platform
        tasks_from: images
      when: kube_upstream and (platform_parts or platform_charts)

# Storage comes first, because the registry's volume may be on it.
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

# Charts come last, because they may need storage and the ingress.
- import_playbook: platform-charts.yaml
  tags: charts
