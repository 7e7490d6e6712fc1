# By default systemd gives up on a unit that starts more than five times in ten seconds. An older unit without this line is edited in
# place, which needs no restart.
- name: Disable the start limit of {{ component_name }}
  lineinfile:
    path: /etc/systemd/system/{{ component_name }}.service
    insertafter: ^\[Unit\]$
    line: StartLimitIntervalSec=0
  guard: none
  when: component_as_unit.stat.exists
  register: component_start_limit

- name: Write the unit of {{ component_name }}
  template:
    src: unit.j2
    dest: /etc/systemd/system/{{ component_name }}.service
    mode: "{{ component_file_mode }}"
  register: component_unit

# Check mode does not write it, and ansible_check_mode ignores the check_mode of a block.
- name: Check whether the new unit of {{ component_name }} has been written
  stat:
    path: /etc/systemd/system/{{ component_name }}.service
  register: component_new_unit
  when: not component_as_unit.stat.exists

# Each start records a hash of its configuration, so the next run detects a restart that an interrupted run has missed.
- name: Check which configuration {{ component_name }} was started with
  stat:
    path: /run/kplay.{{ component_name }}
  register: component_started

- name: Run the unit of {{ component_name }}
  systemd:
    name: "{{ component_name }}"
    state: "{{ 'restarted' if component_stale or component_force_restart else 'started' }}"
    enabled: true
    daemon_reload: "{{ component_stale or component_start_limit is changed }}"
  vars:
    component_stale: "{{ component_unit is changed or component_started.stat.checksum | default('') != (component_config_hash ~ '\n') | hash('sha1') }}"
  register: component_run
  when: component_as_unit.stat.exists or component_new_unit.stat.exists
