- name: Restart the converge timer
  systemd:
    name: kplay-converge.timer
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode

- name: Reload the systemd units
  systemd:
    daemon_reload: true
