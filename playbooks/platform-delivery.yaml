# Creates a Git repository for each application. A push builds and deploys it. See docs/guides/platform/delivery.md.
- name: Configure continuous delivery
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  run_once: true
  roles:
    - role: delivery
      when: "'delivery' in platform_managed_parts"
