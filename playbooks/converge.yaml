# Lets a machine run `kplay converge` regularly, from cron or by a systemd timer; docs/guides/repair-drift.md.
#   kplay run converge.yaml -e converge_dir=/srv/cluster
- name: repair drift regularly
  hosts: "{{ converge_on | default('localhost') }}"
  gather_facts: false
  roles:
    - converge
