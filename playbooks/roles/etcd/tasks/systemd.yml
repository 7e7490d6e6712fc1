# A unit that requires Docker is given up for good when Docker once fails to start, and any that starts too often. One that was written so goes on as it is:
# that is no reason for a restart.
- name: see whether there is a unit
  stat:
    path: /etc/systemd/system/etcd.service
  register: etcd_unit

- name: have the member started again whatever happens
  replace:
    path: /etc/systemd/system/etcd.service
    regexp: ^Requires=docker.service$
    replace: "Wants=docker.service\nStartLimitIntervalSec=0"
  register: etcd_unit_dependency
  guard: none
  when: etcd_unit.stat.exists

- name: Choose the log rotation for Docker
  include_role:
    name: component
    tasks_from: log-rotation
  when: component_log_options is not defined

- name: write the unit
  template:
    src: etcd.service.j2
    dest: /etc/systemd/system/etcd.service
    mode: '0644'
  register: etcd_unit

- name: run the unit
  systemd:
    name: etcd
    state: "{{ 'restarted' if etcd_unit is changed or etcd_force_restart else 'started' }}"
    enabled: true
    daemon_reload: "{{ etcd_unit is changed or etcd_unit_dependency is changed }}"
  register: etcd_run
