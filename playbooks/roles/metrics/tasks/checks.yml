- name: Write the webhook URL for the health checks
  copy:
    content: "{{ 'url = ' ~ metrics_webhook | to_json if metrics_webhook else '' }}"
    dest: "{{ metrics_dir }}/webhook"
    mode: '0600'
  no_log: true

- name: Write the list of health checks
  template:
    src: checks.j2
    dest: "{{ metrics_dir }}/checks"
    mode: '0600'
    validate: sh -n %s

- name: Install the health check script
  copy:
    src: kplay-check
    dest: /usr/local/sbin/kplay-check
    mode: '0755'

# The results are kept in memory, so that a full disk does not stop the checks.
- name: Link the health check results into node-exporter's textfile directory
  file:
    src: /run/kplay-check/checks.prom
    dest: "{{ metrics_textfiles }}/checks.prom"
    state: link
    force: true
    follow: false

- name: Write the health check unit
  copy:
    src: kplay-check.service
    dest: /etc/systemd/system/kplay-check.service
    mode: '0644'
  register: metrics_unit

- name: Start the health checks
  systemd:
    name: kplay-check
    state: "{{ 'restarted' if metrics_unit is changed else 'started' }}"
    enabled: true
    daemon_reload: "{{ metrics_unit is changed }}"
  when: not ansible_check_mode or metrics_unit is not changed
