# systemd gives up what starts more than five times in ten seconds, whoever starts it. A unit that did not say so goes on: that is no reason for a restart.
- name: have {{ component_name }} started again however often it ends
  lineinfile:
    path: /etc/systemd/system/{{ component_name }}.service
    insertafter: ^\[Unit\]$
    line: StartLimitIntervalSec=0
  guard: none
  when: component_as_unit.stat.exists
  register: component_start_limit

- name: write the unit of {{ component_name }}
  template:
    src: unit.j2
    dest: /etc/systemd/system/{{ component_name }}.service
    mode: '0644'
  register: component_unit

# Each start writes down what it started with. So a run that was killed before the restart is made good by the next one.
- name: see what {{ component_name }} was started with
  stat:
    path: /run/kplay.{{ component_name }}
  register: component_started

- name: run the unit of {{ component_name }}
  systemd:
    name: "{{ component_name }}"
    state: "{{ 'restarted' if component_stale or component_force_restart else 'started' }}"
    enabled: true
    daemon_reload: "{{ component_stale or component_start_limit is changed }}"
  vars:
    component_stale: "{{ component_unit is changed or component_started.stat.checksum | default('') != (component_config_hash ~ '\n') | hash('sha1') }}"
  register: component_run
  # A check has written no unit that could be looked at.
  when: component_as_unit.stat.exists or not ansible_check_mode
