# Installs metrics-server, node-problem-detector and a dashboard. See docs/guides/platform/addons.md.
- name: Configure add-ons
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - role: addons
      when: "'addons' in platform_managed_parts"
