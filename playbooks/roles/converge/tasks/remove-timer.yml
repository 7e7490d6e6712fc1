- name: look for the timer
  stat:
    path: /etc/systemd/system/kplay-converge.timer
  register: converge_timer

- name: stop the timer
  systemd:
    name: kplay-converge.timer
    state: stopped
    enabled: false
  when: converge_timer.stat.exists

- name: take the units away
  file:
    path: /etc/systemd/system/{{ item }}
    state: absent
  loop: [kplay-converge.timer, kplay-converge.service]
  notify: forget the units
