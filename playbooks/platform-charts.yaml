# Installs, upgrades and uninstalls the Helm releases of platform_charts. See docs/guides/platform/charts.md.
- name: Configure Helm releases
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Install, upgrade and uninstall the releases
      include_role:
        name: charts
      when: platform_charts | default(none) is not none
