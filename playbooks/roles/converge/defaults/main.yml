# The scheduler: `cron`, `timer` (systemd), or `none`, which removes both.
converge_schedule: cron
# The schedule, in the format of crontab(5) and of systemd.time(7).
converge_cron: 0 3 * * *
converge_calendar: "*-*-* 03:00:00"
# The maximum random delay of each start.
converge_jitter: 10m
# The working directory. kplay.config.yaml, which configures the guards, is searched for from there upward.
converge_dir: ''
# A playbook, or a list of playbooks.
converge_playbook: "{{ ['site.yaml', 'platform.yaml'] if platform_parts | default([]) or platform_charts | default(none) is not none else 'site.yaml' }}"
# Empty: the inventory of kplay.config.yaml.
converge_inventory: ''
converge_limit: ''
converge_max_changed_hosts: 10%
converge_become_password_file: ''
# A playbook that runs after each run, with its exit code. converged.yaml reports to Prometheus.
converge_afterwards: "{{ 'converged.yaml' if 'metrics' in platform_parts | default([]) else '' }}"
# Extra options of `kplay converge`, one argument per item.
converge_options: []
converge_log_dir: /var/log/kplay
converge_keep: 30d
# The user who runs the job and owns its logs.
converge_user: root
# An absolute path, because cron has a minimal PATH.
converge_command: /usr/local/bin/kplay
# The wrapper script that cron or systemd starts. You can also run it manually.
converge_script: /usr/local/sbin/kplay-converge
