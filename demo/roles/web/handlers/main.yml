- name: Restart the server
  systemd: {name: web, state: restarted, daemon_reload: true}
