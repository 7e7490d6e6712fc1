# The command line of the job.
converge_argv: >-
  {{ [converge_command, 'converge', converge_playbook] | flatten
     + (['--inventory', converge_inventory] if converge_inventory else [])
     + (['--limit', converge_limit] if converge_limit else [])
     + (['--become-password-file', converge_become_password_file] if converge_become_password_file else [])
     + ['--max-changed-hosts', converge_max_changed_hosts, '--log-dir', converge_log_dir, '--keep', converge_keep]
     + (['--afterwards', converge_afterwards] if converge_afterwards else [])
     + converge_options }}
