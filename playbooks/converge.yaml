# Schedules `kplay converge` with cron or a systemd timer. See docs/guides/repair-drift.md.
#   kplay run converge.yaml -e converge_dir=/srv/cluster
- name: Schedule drift repair
  hosts: "{{ converge_on | default('localhost') }}"
  gather_facts: false
  roles:
    - converge
