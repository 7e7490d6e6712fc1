- name: Write the converge units
  template:
    src: "{{ item }}.j2"
    dest: /etc/systemd/system/{{ item }}
    mode: '0644'
  loop: [kplay-converge.service, kplay-converge.timer]
  register: converge_units
  notify: Restart the converge timer

# In check mode the units were not written, so systemd cannot be queried about them.
- name: Start the converge timer
  systemd:
    name: kplay-converge.timer
    state: started
    enabled: true
    daemon_reload: "{{ converge_units is changed }}"
  when: not ansible_check_mode or converge_units is not changed
