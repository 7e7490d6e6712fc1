# Who starts it: `cron`, `timer` (systemd), or `none`, which takes both away again.
converge_schedule: cron
# When: as crontab(5) has it, and as systemd.time(7) has it.
converge_cron: 0 3 * * *
converge_calendar: "*-*-* 03:00:00"
# It begins at some time within this.
converge_jitter: 10m
# The folder it runs in: kplay.config.yaml, with its guards, is looked for from there upwards.
converge_dir: ''
# One, or a list.
converge_playbook: "{{ ['site.yaml', 'platform.yaml'] if platform_parts | default([]) else 'site.yaml' }}"
# Unset, the inventory that kplay.config.yaml names.
converge_inventory: ''
converge_limit: ''
converge_max_changed_hosts: 10%
converge_become_password_file: ''
# Is told how each run ended. This one tells Prometheus.
converge_afterwards: "{{ 'converged.yaml' if 'metrics' in platform_parts | default([]) else '' }}"
# More of what `kplay converge --help` lists, each word an item.
converge_options: []
converge_log_dir: /var/log/kplay
converge_keep: 30d
# Who runs it; the logs are theirs.
converge_user: root
# cron's PATH is short, so the whole path.
converge_command: /usr/local/bin/kplay
# What is started, by cron, by systemd or by hand.
converge_script: /usr/local/sbin/kplay-converge
converge_argv: >-
  {{ [converge_command, 'converge', converge_playbook] | flatten
     + (['--inventory', converge_inventory] if converge_inventory else [])
     + (['--limit', converge_limit] if converge_limit else [])
     + (['--become-password-file', converge_become_password_file] if converge_become_password_file else [])
     + ['--max-changed-hosts', converge_max_changed_hosts, '--log-dir', converge_log_dir, '--keep', converge_keep]
     + (['--afterwards', converge_afterwards] if converge_afterwards else [])
     + converge_options }}
