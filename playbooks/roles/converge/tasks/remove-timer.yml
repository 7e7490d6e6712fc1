- name: Check whether the converge timer exists
  stat:
    path: /etc/systemd/system/kplay-converge.timer
  register: converge_timer

- name: Stop the converge timer
  systemd:
    name: kplay-converge.timer
    state: stopped
    enabled: false
  when: converge_timer.stat.exists

- name: Delete the converge units
  file:
    path: /etc/systemd/system/{{ item }}
    state: absent
  loop: [kplay-converge.timer, kplay-converge.service]
  notify: Reload the systemd units
