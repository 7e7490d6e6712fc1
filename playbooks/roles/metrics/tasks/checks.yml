- name: write the webhook, as curl reads it
  copy:
    content: "{{ 'url = ' ~ metrics_webhook | to_json if metrics_webhook else '' }}"
    dest: "{{ metrics_dir }}/webhook"
    mode: '0600'
  no_log: true

- name: write what is checked
  template:
    src: checks.j2
    dest: "{{ metrics_dir }}/checks"
    mode: '0600'
    validate: sh -n %s

- name: write the script of the checks
  copy:
    src: kplay-check
    dest: /usr/local/sbin/kplay-check
    mode: '0755'

# In memory: a full disk must not end the checks.
- name: show node-exporter their results
  file:
    src: /run/kplay-check/checks.prom
    dest: "{{ metrics_textfiles }}/checks.prom"
    state: link
    force: true
    follow: false

- name: write the unit of the checks
  copy:
    src: kplay-check.service
    dest: /etc/systemd/system/kplay-check.service
    mode: '0644'
  register: metrics_unit

- name: run the checks
  systemd:
    name: kplay-check
    state: "{{ 'restarted' if metrics_unit is changed else 'started' }}"
    enabled: true
    daemon_reload: "{{ metrics_unit is changed }}"
  when: not ansible_check_mode or metrics_unit is not changed
