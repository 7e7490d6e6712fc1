# A git repository for each application, a push to which builds and deploys it: docs/guides/platform/delivery.md.
- name: delivery
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  run_once: true
  roles:
    - role: delivery
      when: "'delivery' in platform_managed_parts"
